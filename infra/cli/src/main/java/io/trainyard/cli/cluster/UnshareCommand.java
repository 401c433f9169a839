package io.trainyard.cli.cluster;

import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.certificate.LocalSecrets;
import io.trainyard.localcluster.control.SupervisorClient;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard unshare}: disconnects all other computers from the local cluster. */
@Command(name = "unshare", mixinStandardHelpOptions = true)
public final class UnshareCommand implements Callable<Integer> {
  private final Console console;

  @Option(names = "--keep-secrets")
  private boolean keepSecrets;

  public UnshareCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    LocalSecrets secrets = new LocalSecrets(console.home());
    boolean wasShared = secrets.areShared();
    SupervisorClient supervisor = new SupervisorClient(console.home());
    if (supervisor.process().isPresent()) {
      supervisor.stopSharing();
    }
    secrets.endSharing();
    console.print("No other computer can use the cluster any more.");
    return wasShared && !keepSecrets
        ? new RotateCommand(console, ChosenCluster.localCluster(console)).call()
        : ExitCode.OK;
  }
}
