package io.trainyard.cli.cluster;

import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.control.LocalClusterStatus;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

/** {@code trainyard start}: starts what the home has, and returns when it is ready. */
@Command(name = "start", mixinStandardHelpOptions = true)
public final class StartCommand extends ProcessCommand {
  public StartCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (cluster.remote().isPresent()) {
      return new StatusCommand(console, cluster).remote();
    }
    if (cluster.isCompose()) {
      var _ = cluster.ensureUp(console);
    } else {
      LocalClusterStatus ready =
          new LocalClusterStartup(console).awaitReady(cluster.local().options());
      new LocalClusterStatusPrinter(console).print(ready, !ready.wasStartedByThisProcess());
      new UnlistedDataNotice(console).print(ready);
    }
    return ExitCode.OK;
  }
}
