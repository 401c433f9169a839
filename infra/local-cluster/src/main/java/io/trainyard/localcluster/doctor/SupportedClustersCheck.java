package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.SystemRequirements;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import java.util.Optional;

/** Checks which clusters can run here: the local, the full local, and the one in containers. */
final class SupportedClustersCheck {
  static final String NAME = "Clusters";

  private final String system;
  private final DockerStatus dockerStatus;

  /**
   * @param system the value of os.name
   * @param dockerStatus whether Docker can run containers
   */
  SupportedClustersCheck(String system, DockerStatus dockerStatus) {
    this.system = system;
    this.dockerStatus = dockerStatus;
  }

  DoctorFinding examine(Optional<LocalClusterStatus> cluster, boolean wantsCompose) {
    return judge(cluster, wantsCompose, SystemRequirements.missingLoopbackAddress(Topology.full()));
  }

  /**
   * @param wantsCompose whether the user has chosen the cluster in containers
   * @param missing a loopback address that the full local cluster needs and that does not exist
   */
  DoctorFinding judge(
      Optional<LocalClusterStatus> cluster, boolean wantsCompose, Optional<String> missing) {
    if (wantsCompose && dockerStatus != DockerStatus.READY) {
      return DoctorFinding.fails(
          NAME,
          "You have chosen the cluster in containers, but " + dockerStatus.found(),
          dockerStatus.remedy(system));
    }
    if (!SystemRequirements.supportsLocalCluster(system)) {
      return onlyContainers();
    }
    if (missing.isPresent()) {
      return DoctorFinding.warning(
          NAME,
          "The local cluster can run here, but the full one needs the address " + missing.get(),
          SystemRequirements.commandToAddAddress(missing.get()));
    }
    String now =
        cluster
            .map(
                running ->
                    running.isEmbedded()
                        ? "The embedded mode is running; the local cluster can run here"
                        : "The " + running.topology() + " local cluster is running")
            .orElse("The local cluster can run here");
    return switch (dockerStatus) {
      case READY -> DoctorFinding.ok(NAME, now + ", and so can the cluster in containers");
      case MISSING -> DoctorFinding.ok(NAME, now + "; the cluster in containers needs Docker");
      case STOPPED, FORBIDDEN ->
          DoctorFinding.warning(
              NAME,
              now + ", but not the cluster in containers: " + dockerStatus.found(),
              dockerStatus.remedy(system));
    };
  }

  private DoctorFinding onlyContainers() {
    boolean fixable =
        dockerStatus == DockerStatus.STOPPED || dockerStatus == DockerStatus.FORBIDDEN;
    return DoctorFinding.warning(
        NAME,
        "The local cluster cannot run on Windows; use the embedded mode, WSL 2, containers, or"
            + " `trainyard join`"
            + (fixable ? "; " + dockerStatus.found() : ""),
        fixable ? dockerStatus.remedy(system) : "trainyard up --compose");
  }
}
