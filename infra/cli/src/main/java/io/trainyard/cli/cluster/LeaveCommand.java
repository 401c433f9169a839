package io.trainyard.cli.cluster;

import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.control.RunningScripts;
import io.trainyard.localcluster.join.Guest;
import io.trainyard.localcluster.sharing.JoinedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

/** {@code trainyard leave}: leaves the cluster of another computer, and ends its workers here. */
@Command(name = "leave", mixinStandardHelpOptions = true)
public final class LeaveCommand implements Callable<Integer> {
  private final Console console;

  public LeaveCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Guest guest = new Guest(console.ownHome());
    if (Files.exists(console.ownHome().remoteClusterFile())) {
      guest.leaveRemote();
      console.print(
          "You have left the cluster. Your runs and datasets stay there, and your invitation works until it is revoked.");
      return ExitCode.OK;
    }
    JoinedCluster cluster = guest.cluster().orElse(null);
    if (cluster == null) {
      console.print("This computer has not joined the cluster of another one.");
      return ExitCode.SOFTWARE;
    }
    new RunningScripts(console.ownHome()).stopNotice().ifPresent(console::print);
    Guest.Farewell farewell =
        guest.leave(cluster, () -> console.print("Stopping the workers of this computer ..."));
    if (farewell == Guest.Farewell.UNREACHABLE) {
      console.print(
          cluster.address()
              + " does not answer, so the name "
              + cluster.membership().computer()
              + " stays taken there.");
    } else if (farewell == Guest.Farewell.UNKNOWN_THERE) {
      console.print("The cluster no longer knows this computer.");
    }
    console.print("This computer has left the cluster at " + cluster.address() + ".");
    return ExitCode.OK;
  }
}
