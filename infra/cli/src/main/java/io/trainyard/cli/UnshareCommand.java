package io.trainyard.cli;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.data.LocalClusterFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

/** {@code trainyard unshare}: disconnects all other computers from the local cluster. */
@Command(
    name = "unshare",
    description = {
      "Disconnect all other computers from the local cluster.",
      "Their runs continue on the workers of this computer. Join commands printed by `trainyard up --share` that"
          + " nobody has used become invalid."
    },
    mixinStandardHelpOptions = true)
public final class UnshareCommand implements Callable<Integer> {
  private final Console console;

  public UnshareCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    SupervisorClient supervisorClient = new SupervisorClient(console.home());
    if (supervisorClient.process().isPresent()) {
      supervisorClient.stopSharing();
    } else {
      for (Topology topology : List.of(Topology.standard(), Topology.full())) {
        Path folder = console.home().localClusterFolder(topology.name());
        Files.deleteIfExists(new LocalClusterFolder(folder).sharedClusterFile());
      }
    }
    console.print("No other computer can use the cluster any more.");
    return ExitCode.OK;
  }
}
