package io.trainyard.localcluster.doctor;

import io.trainyard.contract.cluster.DatabaseReport;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterShutdown;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.launch.NativeCheckLaunchConfig;
import io.trainyard.localcluster.running.LocalCluster;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks and restores the database of the embedded mode with the node program, which has SQLite.
 */
public record DatabaseCheck(TrainyardHome home, Installation installation) {
  static final String NAME = "Database";

  /** This is long, because the check reads the whole database. */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  DoctorFinding examine() throws IOException {
    DatabaseReport report = run();
    return switch (report.state()) {
      case INTACT -> DoctorFinding.ok(NAME, report.text());
      case INCOMPLETE, OUTDATED -> DoctorFinding.warning(NAME, report.text(), "trainyard recover");
      case BROKEN -> DoctorFinding.fails(NAME, report.text(), "trainyard recover");
    };
  }

  /** A sentence with the remedy, if no node can start with this database. */
  public Optional<String> whyUnusable() throws IOException {
    return Optional.of(run())
        .filter(report -> report.state() == DatabaseReport.State.BROKEN)
        .map(report ->
            report.text()
                + "; nothing was deleted, and `trainyard recover` brings your models and datasets back, also without a backup.");
  }

  /**
   * Stops the embedded mode and replaces its database, if that is needed. Says what it has done.
   */
  public Optional<String> restoreIfNeeded() throws IOException, InterruptedException {
    if (!run().needsReplacing()) {
      return Optional.empty();
    }
    LockFile starts = home.lockAgainstStarts();
    try (starts) {
      new LocalClusterShutdown(new SupervisorClient(home)).shutDown();
      LocalCluster.cleanUp(home);
      return Optional.of(run("--restore").text() + ".");
    }
  }

  private DatabaseReport run(String... flags) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(flags));
    arguments.add(
        "--check-database=" + LocalClusterFolder.of(home, Topology.embedded()).embeddedStore());
    NativeCheckLaunchConfig node = new NativeCheckLaunchConfig(home, installation);
    Path scratch = Files.createTempDirectory("trainyard-database");
    try {
      TrialProcess.Outcome outcome =
          new TrialProcess(node.command(scratch, arguments), node.folder(), node.environment())
              .run(TIMEOUT);
      if (!outcome.succeeded()) {
        throw new LocalClusterException("The check of the database failed. " + outcome.lastLine());
      }
      return Json.read(outcome.lastLine().getBytes(StandardCharsets.UTF_8), DatabaseReport.class);
    } finally {
      PatientFiles.deleteTree(scratch);
    }
  }
}
