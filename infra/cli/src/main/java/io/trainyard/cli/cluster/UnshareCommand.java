package io.trainyard.cli.cluster;

import io.trainyard.cli.compose.ComposeCluster;
import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.certificate.LocalSecrets;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.join.ComposeSharing;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard unshare}: disconnects all other computers from the cluster. */
@Command(name = "unshare", mixinStandardHelpOptions = true)
public final class UnshareCommand extends ProcessCommand {

  @Option(names = "--keep-secrets")
  private boolean keepSecrets;

  public UnshareCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (cluster.isCompose()) {
      ComposeSharing sharing = new ComposeCluster(console).sharing();
      sharing.end(sharing.folder().isShared() && !keepSecrets);
      console.print("No other computer can use the cluster in containers any more.");
      return ExitCode.OK;
    }
    LocalSecrets secrets = new LocalSecrets(console.home());
    boolean wasShared = secrets.areShared();
    SupervisorClient supervisor = new SupervisorClient(console.home());
    if (supervisor.process().isPresent()) {
      supervisor.stopSharing();
    }
    secrets.endSharing();
    console.print("No other computer can use the cluster any more.");
    if (!wasShared || keepSecrets) {
      return ExitCode.OK;
    }
    console.print("Its secrets are replaced. On the other computers, type `trainyard leave`.");
    return new RotateCommand(console, ChosenCluster.localCluster(console)).call();
  }
}
