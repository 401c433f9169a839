package io.trainyard.cli.cluster;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.certificate.LocalSecrets;
import io.trainyard.localcluster.control.Downtime;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.Files;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

/** {@code trainyard rotate}: replaces the secrets of the local cluster. */
@Command(name = "rotate", mixinStandardHelpOptions = true)
public final class RotateCommand extends ProcessCommand {
  public RotateCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (cluster.isCompose()) {
      throw new UsageException(
          "rotate works with the local cluster only; for containers, see Secrets in docs/operate/compose.md.");
    }
    TrainyardHome home = console.home();
    if (Files.exists(home.joinedClusterFile())) {
      throw new LocalClusterException(
          "This computer has joined the cluster of another one, whose secrets only that computer can"
              + " replace.");
    }
    boolean shared = new LocalSecrets(home).areShared();
    Downtime stopped =
        new Downtime(home, () -> console.print("Stopping the local cluster ..."), console::print);
    try (stopped) {
      stopped.stop();
      new LocalSecrets(home).replace();
    }
    console.print("The access token and the password are new; `trainyard token` prints the token.");
    if (shared) {
      console.print(
          "The cluster is no longer shared; other computers and people need a new invitation.");
    }
    new LocalClusterStartup(console).restart(stopped.likeBefore());
    return ExitCode.OK;
  }
}
