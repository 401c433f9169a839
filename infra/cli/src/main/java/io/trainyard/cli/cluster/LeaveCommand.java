package io.trainyard.cli.cluster;

import io.trainyard.cli.Console;
import io.trainyard.contract.internal.file.PatientFiles;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterShutdown;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.sharing.JoinedCluster;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

/** {@code trainyard leave}: ends the workers here and leaves the cluster of another computer. */
@Command(name = "leave", mixinStandardHelpOptions = true)
public final class LeaveCommand implements Callable<Integer> {
  private final Console console;

  public LeaveCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    TrainyardHome joined = console.home();
    LocalClusterFolder folder =
        new LocalClusterFolder(joined.localClusterFolder(Topology.joined(0).name()));
    if (!folder.isJoined()) {
      console.print("This computer has not joined the cluster of another one.");
      return ExitCode.SOFTWARE;
    }
    JoinedCluster cluster = JoinedCluster.read(folder.joinedClusterFile());
    LocalClusterShutdown end = new LocalClusterShutdown(new SupervisorClient(joined));
    if (end.isNeeded()) {
      console.print("Stopping the workers of this computer ...");
      end.shutDown();
    }
    reportTo(cluster);
    PatientFiles.deleteTree(joined.folder());
    console.print("This computer has left the cluster at " + cluster.address() + ".");
    return ExitCode.OK;
  }

  private void reportTo(JoinedCluster cluster) {
    try {
      cluster.gateway().leave(cluster.membership().secret());
    } catch (IOException e) {
      console.print(
          cluster.address()
              + " does not answer, so the name "
              + cluster.membership().computer()
              + " stays taken there.");
    } catch (LocalClusterException e) {
      console.print("The cluster no longer knows this computer.");
    }
  }
}
