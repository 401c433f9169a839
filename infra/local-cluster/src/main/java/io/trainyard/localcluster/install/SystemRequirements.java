package io.trainyard.localcluster.install;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.system.download.Download;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Checks whether this computer can run a local cluster, before anything starts. */
public final class SystemRequirements {
  private SystemRequirements() {}

  /**
   * Checks this computer, and downloads a Java for Cassandra if it has none.
   *
   * @throws LocalClusterException if the cluster cannot run here
   */
  public static void prepare(
      Topology topology, Map<String, String> environment, Download.Progress ofJava)
      throws InterruptedException {
    check(topology, System.getProperty("os.name"));
    if (topology.isCluster() && CassandraJava.ofThisMachine().find().isEmpty()) {
      JavaDownload.ofThisMachine(environment).install(ofJava);
    }
  }

  /** Cassandra 5 has no build for Windows. */
  public static boolean supportsLocalCluster(String system) {
    return !isWindows(system);
  }

  public static boolean isWindows() {
    return isWindows(System.getProperty("os.name"));
  }

  /** Returns the advice, or an empty text on a computer that cannot run a local cluster. */
  public static String ifClustersRun(String advice) {
    return isWindows() ? "" : advice;
  }

  public static boolean isMac(String system) {
    return system.startsWith("Mac");
  }

  public static boolean isWindows(String system) {
    return system.toLowerCase(Locale.ROOT).startsWith("windows");
  }

  static void check(Topology topology, String system) {
    if (topology.isCluster() && !supportsLocalCluster(system)) {
      throw new LocalClusterException(
          "Only computers with Linux, macOS or WSL 2 can run and share a local cluster, because"
              + " Cassandra 5 does not run on Windows. Type `trainyard up --share` on one of those,"
              + " and here the `trainyard join` that it prints. Here, `trainyard up` starts the"
              + " embedded mode, and `trainyard up --compose` a cluster in containers.");
    }
    Optional<String> missing = missingLoopbackAddress(topology);
    if (missing.isPresent()) {
      throw new LocalClusterException(
          "The full local cluster needs the address "
              + missing.get()
              + "; add it with: "
              + commandToAddAddress(missing.get()));
    }
  }

  public static Optional<String> missingLoopbackAddress(Topology topology) {
    return IntStream.rangeClosed(1, topology.cassandraNodes())
        .mapToObj(number -> new Service(ServiceKind.CASSANDRA, number).host())
        .filter(host -> !exists(host))
        .findFirst();
  }

  /** The command for macOS. Linux has all of 127.0.0.0/8 already. */
  public static String commandToAddAddress(String loopback) {
    return "sudo ifconfig lo0 alias " + loopback + " up";
  }

  private static boolean exists(String host) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getByName(host), 0));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
