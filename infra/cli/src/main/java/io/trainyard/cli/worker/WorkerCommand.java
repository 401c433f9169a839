package io.trainyard.cli.worker;

import io.trainyard.cli.cluster.ChosenCluster;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.CommandGroup;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(name = "worker", mixinStandardHelpOptions = true)
public final class WorkerCommand extends CommandGroup {
  public static CommandLine with(Console console, ChosenCluster cluster, CommandContext context) {
    return new CommandLine(new WorkerCommand())
        .addSubcommand(new WorkerListCommand(context))
        .addSubcommand(new WorkerAddCommand(console, cluster))
        .addSubcommand(new WorkerRemoveCommand(console, cluster));
  }

  /** Throws a UsageException for the cluster in containers, whose workers compose starts. */
  static void requireLocalCluster(ChosenCluster cluster) {
    if (cluster.isCompose()) {
      throw new UsageException(
          "Set the number of workers of the cluster in containers with `trainyard up --compose"
              + " --workers N`.");
    }
  }
}
