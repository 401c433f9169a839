package io.trainyard.localcluster.port;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ports that the user asks for.
 *
 * @param explicit port by service name; the start fails if one of them is in use
 * @param preferDefaults whether the other services prefer their default ports
 */
public record RequestedPorts(Map<String, Integer> explicit, boolean preferDefaults) {
  private static final String ANY = "any";

  public RequestedPorts {
    explicit = Map.copyOf(explicit);
  }

  /** Free ports only, for clusters that run beside the user's own. */
  public static RequestedPorts anyFree() {
    return new RequestedPorts(Map.of(), false);
  }

  /**
   * Parses a text like {@code master=5010,kafka-1=9192}. The word {@code any} in the list means
   * free ports instead of the default ports.
   *
   * @throws LocalClusterException if the text has another form
   */
  public static RequestedPorts parse(String text) {
    Map<String, Integer> explicit = new LinkedHashMap<>();
    List<String> parts =
        Arrays.stream(text.split(",", -1)).map(String::strip).filter(p -> !p.isEmpty()).toList();
    parts.stream().filter(part -> !part.equals(ANY)).forEach(part -> add(explicit, part));
    return new RequestedPorts(explicit, !parts.contains(ANY));
  }

  /** {@code master} is short for {@code master-1}, and so on. */
  public Optional<Integer> explicitFor(Service service) {
    Integer port = explicit.get(service.name());
    if (port == null && service.number() == 1) {
      port = explicit.get(service.kind().label());
    }
    return Optional.ofNullable(port);
  }

  /** Leaves out the ports of these kinds, so that one setting serves both modes. */
  public RequestedPorts without(ServiceKind... kinds) {
    Map<String, Integer> rest = new LinkedHashMap<>(explicit);
    for (ServiceKind kind : kinds) {
      rest.keySet().removeIf(name -> name.matches(kind.label() + "(-\\d+)?"));
    }
    return new RequestedPorts(rest, preferDefaults);
  }

  /** The text that {@link #parse} reads. */
  public String text() {
    Stream<String> wishes = explicit.entrySet().stream().map(e -> e.getKey() + "=" + e.getValue());
    return Stream.concat(preferDefaults ? Stream.empty() : Stream.of(ANY), wishes)
        .collect(Collectors.joining(","));
  }

  private static void add(Map<String, Integer> explicit, String part) {
    String[] pair = part.split("=", 2);
    int port = pair.length == 2 ? number(pair[1].strip()) : -1;
    if (port < 1 || port > 65_535) {
      throw new LocalClusterException(
          "Port \"" + part + "\" is not valid; write NAME=PORT, for example master=5010.");
    }
    explicit.put(pair[0].strip(), port);
  }

  private static int number(String text) {
    return text.matches("\\d{1,5}") ? Integer.parseInt(text) : -1;
  }
}
