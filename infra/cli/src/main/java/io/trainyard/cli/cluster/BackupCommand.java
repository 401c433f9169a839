package io.trainyard.cli.cluster;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.localcluster.control.RunningScripts;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.storage.Backup;
import io.trainyard.localcluster.storage.Job;
import io.trainyard.system.file.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "backup", mixinStandardHelpOptions = true)
public final class BackupCommand extends ProcessCommand {
  @Parameters(paramLabel = "FILE", descriptionKey = "file")
  private Path file = Path.of("");

  @Option(names = "--force")
  private boolean force;

  public BackupCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    JobRunner.refuseContainers(cluster);
    TrainyardHome home = console.ownHome();
    Backup backup = new Backup(home);
    backup.check(file);
    if (Files.exists(file) && !force) {
      throw new UsageException(file + " exists; --force replaces it.");
    }
    LockFile noScripts = new RunningScripts(home).awaitEnd(console::print);
    try (noScripts) {
      return write(backup, home);
    }
  }

  private int write(Backup backup, TrainyardHome home) throws IOException, InterruptedException {
    console.print(
        "Backing up " + QuantityFormat.bytes(backup.bytes()) + ", before compression ...");
    Job job = backup.job(file, Instant.now(), JobRunner.progress(console), console::print);
    return new JobRunner(console, home)
        .run(job, "Stopping Trainyard meanwhile; runs continue afterwards ...", this::report);
  }

  private void report() throws IOException {
    console.print(
        "%s has %s. It contains all your data, so keep it private."
            .formatted(file, QuantityFormat.bytes(Files.size(file))));
  }
}
