package io.trainyard.localcluster.control;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.port.RequestedPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the supervisor is started with.
 *
 * @param threads null leaves it to the environment
 * @param extraWorkers whether searches may get more workers than the topology has
 */
public record SupervisorOptions(
    TrainyardHome home,
    Topology topology,
    RequestedPorts ports,
    @Nullable ThreadLimit threads,
    boolean extraWorkers) {
  private static final int COUNT = 8;

  public SupervisorOptions(TrainyardHome home, Topology topology, RequestedPorts ports) {
    this(home, topology, ports, null, false);
  }

  /**
   * What to start in this folder. On a computer that has joined the cluster of another one, these
   * are always workers for that cluster.
   */
  public static SupervisorOptions of(TrainyardHome home, Topology topology, RequestedPorts ports) {
    Topology joined = Topology.joined(topology.workers());
    boolean isJoined = new LocalClusterFolder(home.localClusterFolder(joined.name())).isJoined();
    return new SupervisorOptions(home, isJoined ? joined : topology, ports, null, true);
  }

  public SupervisorOptions withThreads(@Nullable ThreadLimit limit) {
    return new SupervisorOptions(home, topology, ports, limit, extraWorkers);
  }

  /** Extra workers are for users who have not chosen a number. */
  public SupervisorOptions withExtraWorkers(boolean allowed) {
    return new SupervisorOptions(home, topology, ports, threads, allowed);
  }

  /** Variables that replace those of the user. */
  Map<String, String> environment() {
    return threads == null
        ? Map.of()
        : Map.of(ThreadLimit.VARIABLE, Integer.toString(threads.threads()));
  }

  List<String> arguments() {
    return List.of(
        home.folder().toString(),
        topology.name(),
        Integer.toString(topology.brokers()),
        Integer.toString(topology.cassandraNodes()),
        Integer.toString(topology.masters()),
        Integer.toString(topology.workers()),
        ports.text(),
        Boolean.toString(extraWorkers));
  }

  static SupervisorOptions parse(String[] args) {
    if (args.length != COUNT) {
      throw new IllegalArgumentException("only the trainyard command starts the supervisor");
    }
    Topology topology =
        new Topology(args[1], number(args[2]), number(args[3]), number(args[4]), number(args[5]));
    return new SupervisorOptions(
        TrainyardHome.open(Path.of(args[0])),
        topology,
        RequestedPorts.parse(args[6]),
        null,
        Boolean.parseBoolean(args[7]));
  }

  private static int number(String text) {
    return Integer.parseInt(text);
  }
}
