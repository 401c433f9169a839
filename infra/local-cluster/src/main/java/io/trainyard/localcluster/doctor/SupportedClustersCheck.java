package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.install.SystemRequirements;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks which clusters can run here: the local, the full local, and the one in containers.
 *
 * @param system the value of os.name
 * @param dockerStatus whether Docker can run containers
 */
record SupportedClustersCheck(String system, DockerStatus dockerStatus) {
  static final String NAME = "Clusters";

  DoctorFinding examine(Optional<LocalClusterStatus> cluster, @Nullable ClusterKind wanted) {
    return judge(cluster, wanted, SystemRequirements.missingLoopbackAddress(Topology.full()));
  }

  /**
   * @param wanted null for the local cluster that the home has
   * @param missing a loopback address that the full local cluster needs and that does not exist
   */
  DoctorFinding judge(
      Optional<LocalClusterStatus> cluster,
      @Nullable ClusterKind wanted,
      Optional<String> missing) {
    if (wanted == ClusterKind.COMPOSE && dockerStatus != DockerStatus.READY) {
      return DoctorFinding.fails(
          NAME,
          "You have chosen the cluster in containers, but " + dockerStatus.found(),
          dockerStatus.remedy(system));
    }
    if (!SystemRequirements.supportsLocalCluster(system)) {
      return onWindows(wanted);
    }
    // What only a cluster needs is no fault in the embedded mode.
    boolean embedded = wanted == ClusterKind.EMBEDDED;
    if (missing.isPresent() && !embedded) {
      return DoctorFinding.warning(
          NAME,
          "The local cluster can run here, but the full one needs the address " + missing.get(),
          SystemRequirements.commandToAddAddress(missing.get()));
    }
    String now =
        cluster
            .map(running ->
                running.isEmbedded()
                    ? "The embedded mode is running; the local cluster can run here"
                    : "The " + running.topology() + " local cluster is running")
            .orElse("The local cluster can run here");
    return switch (dockerStatus) {
      case READY -> DoctorFinding.ok(NAME, now + ", and so can the cluster in containers");
      case MISSING -> DoctorFinding.ok(NAME, now + "; the cluster in containers needs Docker");
      case STOPPED, FORBIDDEN -> {
        String found = now + ", but not the cluster in containers: " + dockerStatus.found();
        yield embedded
            ? DoctorFinding.ok(NAME, found)
            : DoctorFinding.warning(NAME, found, dockerStatus.remedy(system));
      }
    };
  }

  private static DoctorFinding onWindows(@Nullable ClusterKind wanted) {
    return wanted == ClusterKind.BOX
        ? DoctorFinding.fails(
            NAME,
            "You have chosen the local cluster, which cannot run on Windows",
            "trainyard --cluster embedded start")
        : DoctorFinding.ok(
            NAME,
            "Windows runs the embedded mode; a cluster needs WSL 2, containers, or `trainyard join`");
  }
}
