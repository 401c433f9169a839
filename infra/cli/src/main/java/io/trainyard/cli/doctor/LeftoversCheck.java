package io.trainyard.cli.doctor;

import io.trainyard.cli.Console;
import io.trainyard.cli.LocalClusterAccess;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.doctor.DoctorFinding;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import java.io.IOException;
import java.util.Optional;

/** Asks the local master, if one runs, for models and datasets that have lost their records. */
record LeftoversCheck(Console console) {
  private static final String NAME = "Data";

  Optional<DoctorFinding> examine() {
    try {
      return isReady()
          ? warning(new LocalClusterAccess(console, null).client().cluster().leftovers())
          : Optional.empty();
    } catch (IOException | LocalClusterException | TrainyardException e) {
      return Optional.of(
          DoctorFinding.warning(NAME, "Not checked: " + e.getMessage(), "trainyard status"));
    }
  }

  private boolean isReady() throws IOException {
    return new SupervisorClient(console.home())
        .status()
        .filter(now -> now.phase() == LocalClusterPhase.READY)
        .isPresent();
  }

  private static Optional<DoctorFinding> warning(Leftovers found) {
    String text =
        "%s and %s are stored, but not listed"
            .formatted(
                QuantityFormat.count(found.models(), "model"),
                QuantityFormat.count(found.datasets(), "dataset"));
    return found.models() + found.datasets() == 0
        ? Optional.empty()
        : Optional.of(DoctorFinding.warning(NAME, text, "trainyard recover"));
  }
}
