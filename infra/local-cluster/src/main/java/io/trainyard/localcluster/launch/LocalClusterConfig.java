package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.ClassDataSharing;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.Installation.Program;
import io.trainyard.localcluster.sharing.JoinedCluster;
import java.io.IOException;
import java.nio.file.Path;

/** The configuration of a local cluster: all that its services need to start. */
public record LocalClusterConfig(
    TrainyardHome home,
    LocalClusterFolder folder,
    Topology topology,
    ServiceEndpoints endpoints,
    Installation installation) {

  ClassDataSharing archives() {
    return new ClassDataSharing(installation, home.classArchives());
  }

  /** The working folder of a service. The class path of a JVM is relative to it. */
  Path workingFolder(Service service) {
    return switch (service.kind()) {
      case KAFKA -> installation.classPath(Program.KAFKA).folder();
      case CASSANDRA -> installation.classPath(Program.CASSANDRA).folder();
      case MASTER, WORKER -> installation.classPath(Program.NODE).folder();
      case GATEWAY, TUNNEL -> installation.classPath(Program.GATEWAY).folder();
      case REDIS -> folder.data(service);
    };
  }

  /**
   * The beginning of the ids of all nodes here: empty, or the name of this computer if it has
   * joined the cluster of another one.
   */
  public String nodeIdPrefix() throws IOException {
    return folder.isJoined()
        ? JoinedCluster.read(folder.joinedClusterFile()).membership().computer() + "-"
        : "";
  }

  public LocalClusterConfig with(ServiceEndpoints others) {
    return new LocalClusterConfig(home, folder, topology, others, installation);
  }
}
