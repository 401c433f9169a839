package io.trainyard.localcluster.compose;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One container of the cluster, as Docker describes it.
 *
 * @param service its name in docker-compose.yml
 * @param address where the host reaches it; empty if no port or several ports are published
 */
public record ComposeContainer(
    String service, String name, State state, String address, String detail) {
  /** The names are part of the output of {@code status --json}. */
  public enum State {
    UP,
    STARTING,
    UNHEALTHY,
    /** A one-shot container that succeeded. */
    DONE,
    DOWN
  }

  /**
   * The output format for {@code docker ps} that {@link #parse} reads. The last label is the
   * address of a service whose port the proxy publishes.
   */
  static final String FORMAT =
      "{{.Label \"com.docker.compose.service\"}}\t{{.Names}}\t{{.State}}\t{{.Status}}\t{{.Ports}}"
          + "\t{{.Label \"trainyard.address\"}}";

  private static final int FIELDS = 6;
  private static final Pattern PUBLISHED = Pattern.compile("(\\d+\\.\\d+\\.\\d+\\.\\d+:\\d+)->");

  /** Parses one line. Empty if the line does not have the form of {@link #FORMAT}. */
  static Optional<ComposeContainer> parse(String line) {
    String[] fields = line.split("\t", -1);
    if (fields.length != FIELDS || fields[0].isBlank()) {
      return Optional.empty();
    }
    return Optional.of(
        new ComposeContainer(
            fields[0],
            fields[1],
            state(fields[2], fields[3].toLowerCase(Locale.ROOT)),
            fields[5].isBlank() ? published(fields[4]) : fields[5],
            fields[3]));
  }

  private static String published(String ports) {
    List<String> addresses = PUBLISHED.matcher(ports).results().map(port -> port.group(1)).toList();
    return addresses.size() == 1 ? addresses.get(0) : "";
  }

  private static State state(String state, String status) {
    if (!"running".equals(state)) {
      return "exited".equals(state) && status.startsWith("exited (0)") ? State.DONE : State.DOWN;
    }
    if (status.contains("(unhealthy)")) {
      return State.UNHEALTHY;
    }
    return status.contains("(health: starting)") ? State.STARTING : State.UP;
  }

  public boolean isRunning() {
    return state != State.DOWN && state != State.DONE;
  }

  /** Returns whether the container is up or has completed its task. */
  public boolean isReady() {
    return state == State.UP || state == State.DONE;
  }
}
