package io.trainyard.cli.doctor;

import io.trainyard.cli.cluster.UnlistedDataNotice;
import io.trainyard.cli.terminal.Console;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.doctor.DoctorFinding;
import java.io.IOException;
import java.util.Optional;

/** Asks the local master, if one runs, for models and datasets that have lost their records. */
record LeftoversCheck(Console console) {
  private static final String NAME = "Data";

  Optional<DoctorFinding> examine() {
    try {
      Optional<LocalClusterStatus> status = new SupervisorClient(console.home()).status();
      return status.isEmpty()
          ? Optional.empty()
          : new UnlistedDataNotice(console)
              .find(status.get())
              .map(text -> DoctorFinding.warning(NAME, text, "trainyard recover"));
    } catch (IOException | LocalClusterException | TrainyardException e) {
      return Optional.of(
          DoctorFinding.warning(NAME, "Not checked: " + e.getMessage(), "trainyard status"));
    }
  }
}
