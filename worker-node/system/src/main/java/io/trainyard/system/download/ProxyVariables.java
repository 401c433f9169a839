package io.trainyard.system.download;

import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses the proxy for an address from HTTPS_PROXY, HTTP_PROXY and NO_PROXY. Immutable. */
final class ProxyVariables {
  private static final String IPV4 = "\\d{1,3}(?:\\.\\d{1,3}){3}";
  private static final Pattern NETWORK = Pattern.compile("(" + IPV4 + ")/([12]?\\d|3[0-2])");

  private final Map<String, String> environment;

  ProxyVariables(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  Optional<HttpProxy> proxyFor(URI address) throws DownloadException {
    Optional<String> variable = nameOf(address.getScheme() + "_proxy");
    if (variable.isEmpty() || isExempt(address)) {
      return Optional.empty();
    }
    return Optional.of(HttpProxy.parse(variable.get(), valueOf(variable.get())));
  }

  /** The name under which a variable is set. Lower case comes first, as in curl. */
  private Optional<String> nameOf(String variable) {
    return Stream.of(variable.toLowerCase(Locale.ROOT), variable.toUpperCase(Locale.ROOT))
        .filter(name -> !valueOf(name).isBlank())
        .findFirst();
  }

  private String valueOf(String name) {
    return environment.getOrDefault(name, "");
  }

  private boolean isExempt(URI address) {
    String host = address.getHost().toLowerCase(Locale.ROOT);
    int usualPort = address.getScheme().equalsIgnoreCase("https") ? 443 : 80;
    String withPort = host + ":" + (address.getPort() < 0 ? usualPort : address.getPort());
    String entries = nameOf("no_proxy").map(this::valueOf).orElse("").toLowerCase(Locale.ROOT);
    return Stream.of(entries.split("[,\\s]+"))
        .anyMatch(entry -> covers(entry, host) || covers(entry, withPort));
  }

  private static boolean covers(String entry, String host) {
    Matcher network = NETWORK.matcher(entry);
    if (network.matches()) {
      int hostBits = Integer.SIZE - Integer.parseInt(network.group(2));
      return host.matches(IPV4) && bits(host) >> hostBits == bits(network.group(1)) >> hostBits;
    }
    String domain = entry.replaceFirst("^\\*?\\.", "");
    return entry.equals("*")
        || host.equals(domain)
        || host.equals("[" + domain + "]")
        || (!domain.isEmpty() && host.endsWith("." + domain));
  }

  private static long bits(String address) {
    return Stream.of(address.split("\\."))
        .mapToLong(Long::parseLong)
        .reduce(0, (a, b) -> a << 8 | b);
  }
}
