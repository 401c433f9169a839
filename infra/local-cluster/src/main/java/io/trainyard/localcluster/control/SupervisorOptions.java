package io.trainyard.localcluster.control;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.mode.HomeMode;
import io.trainyard.localcluster.mode.StartPlan;
import io.trainyard.localcluster.port.RequestedPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the supervisor is started with.
 *
 * @param topology null for whatever the home has, which the supervisor decides under its lock. If a
 *     named one has no data, that of the other mode moves into it.
 * @param threads null leaves it to the environment
 * @param extraWorkers whether searches may get more workers than the topology has
 * @param expectsWork whether the worker of the embedded mode starts at once, without waiting for
 *     the work
 */
public record SupervisorOptions(
    TrainyardHome home,
    @Nullable Topology topology,
    RequestedPorts ports,
    @Nullable ThreadLimit threads,
    boolean extraWorkers,
    boolean expectsWork) {
  private static final String ANY = "any";
  private static final int COUNT = 9;

  /**
   * Returns the options for this home. A computer that has joined the cluster of another one always
   * starts workers for that cluster.
   */
  public static SupervisorOptions of(TrainyardHome home, Topology topology, RequestedPorts ports) {
    Topology joined =
        Topology.joined((topology.isEmbedded() ? Topology.standard() : topology).workers());
    boolean isJoined = new LocalClusterFolder(home.localClusterFolder(joined.name())).isJoined();
    return new SupervisorOptions(home, isJoined ? joined : topology, ports, null, true, false);
  }

  /** Returns the options of what runs here, or else of {@link HomeMode}. They move no data. */
  public static SupervisorOptions ofHome(TrainyardHome home, RequestedPorts ports) {
    return new SupervisorOptions(home, null, ports, null, true, false);
  }

  /** Returns what a supervisor with these options would do now. */
  public StartPlan plan() {
    return topology == null ? HomeMode.of(home).plan() : HomeMode.of(home).plan(topology);
  }

  /** Returns whether a running supervisor is of the wanted mode, so that it stays. */
  public boolean accepts(LocalClusterStatus running) {
    return topology == null || topology.isEmbedded() == running.isEmbedded();
  }

  public SupervisorOptions expectingWork() {
    return new SupervisorOptions(home, topology, ports, threads, extraWorkers, true);
  }

  public SupervisorOptions withThreads(@Nullable ThreadLimit limit) {
    return new SupervisorOptions(home, topology, ports, limit, extraWorkers, expectsWork);
  }

  /** Extra workers are for users who have not chosen a number. */
  public SupervisorOptions withExtraWorkers(boolean allowed) {
    return new SupervisorOptions(home, topology, ports, threads, allowed, expectsWork);
  }

  /** Returns variables that replace those of the user. */
  Map<String, String> environment() {
    return threads == null
        ? Map.of()
        : Map.of(ThreadLimit.VARIABLE, Integer.toString(threads.threads()));
  }

  List<String> arguments() {
    Topology named = topology == null ? new Topology(ANY, 0, 0, 0, 0) : topology;
    return List.of(
        home.folder().toString(),
        named.name(),
        Integer.toString(named.brokers()),
        Integer.toString(named.cassandraNodes()),
        Integer.toString(named.masters()),
        Integer.toString(named.workers()),
        ports.text(),
        Boolean.toString(extraWorkers),
        Boolean.toString(expectsWork));
  }

  static SupervisorOptions parse(String[] args) {
    if (args.length != COUNT) {
      throw new IllegalArgumentException("only the trainyard command starts the supervisor");
    }
    Topology topology =
        new Topology(args[1], number(args[2]), number(args[3]), number(args[4]), number(args[5]));
    return new SupervisorOptions(
        TrainyardHome.open(Path.of(args[0])),
        topology.name().equals(ANY) ? null : topology,
        RequestedPorts.parse(args[6]),
        null,
        Boolean.parseBoolean(args[7]),
        Boolean.parseBoolean(args[8]));
  }

  private static int number(String text) {
    return Integer.parseInt(text);
  }
}
