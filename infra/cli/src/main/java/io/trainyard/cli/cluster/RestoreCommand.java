package io.trainyard.cli.cluster;

import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.storage.Job;
import io.trainyard.localcluster.storage.Restore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "restore", mixinStandardHelpOptions = true)
public final class RestoreCommand extends ProcessCommand {
  @Parameters(paramLabel = "FILE", descriptionKey = "file")
  private Path file = Path.of("");

  @Option(names = "--yes")
  private boolean yes;

  public RestoreCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    JobRunner.refuseContainers(cluster);
    TrainyardHome home = console.ownHome();
    Restore restore = new Restore(home, file);
    Restore.Summary backup = restore.check();
    console.print(
        "The backup of %s has %s."
            .formatted(
                backup.createdAt().atZone(ZoneId.systemDefault()).toLocalDate(),
                QuantityFormat.bytes(backup.bytes())));
    console.print(
        "Revoked tokens stay revoked. People need new invitations, and a backup from another"
            + " computer also needs new predict tokens.");
    if (!yes && !console.confirm("Put it in place of the data in " + home.folder() + "?")) {
      console.print("Nothing has changed; --yes restores without this question.");
      return ExitCode.SOFTWARE;
    }
    Job job = restore.job(Instant.now(), JobRunner.progress(console));
    return new JobRunner(console, home)
        .run(
            job,
            "Stopping Trainyard ...",
            () -> console.print("Restored. " + job.commit().result(home)));
  }
}
