package io.trainyard.cli;

import io.trainyard.cli.compare.CompareCommand;
import io.trainyard.cli.dataset.DatasetCommand;
import io.trainyard.cli.encoder.EncoderCommand;
import io.trainyard.cli.model.ModelCommand;
import io.trainyard.cli.predict.PredictCommand;
import io.trainyard.cli.predict.ProposeCommand;
import io.trainyard.cli.run.ArchiveCommand;
import io.trainyard.cli.run.LogsCommand;
import io.trainyard.cli.run.ReportCommand;
import io.trainyard.cli.run.RunControlCommand;
import io.trainyard.cli.run.RunListCommand;
import io.trainyard.cli.run.RunNameCommand;
import io.trainyard.cli.run.RunNoteCommand;
import io.trainyard.cli.run.RunPriorityCommand;
import io.trainyard.cli.run.RunRemoveCommand;
import io.trainyard.cli.run.RunShowCommand;
import io.trainyard.cli.run.RunTagCommand;
import io.trainyard.cli.run.SteerCommand;
import io.trainyard.cli.search.SearchCommand;
import io.trainyard.cli.train.CloneCommand;
import io.trainyard.cli.train.ContinueCommand;
import io.trainyard.cli.train.RetryCommand;
import io.trainyard.cli.train.TrainCommand;
import io.trainyard.cli.transfer.ExportCommand;
import io.trainyard.cli.transfer.ImportCommand;
import io.trainyard.client.RunsClient;
import java.util.ServiceLoader;
import picocli.CommandLine;

/** The commands that use a cluster over its REST API. */
public final class ClientCommands {
  private ClientCommands() {}

  /** Adds the commands in the order in which the help lists them, and the texts of the help. */
  public static CommandLine addTo(CommandLine program, CommandContext context) {
    program
        .setResourceBundle(new HelpTexts())
        .addSubcommand(TrainCommand.with(context))
        .addSubcommand("search", SearchCommand.with(context))
        .addSubcommand(new AuditCommand(context))
        .addSubcommand(new RunListCommand(context))
        .addSubcommand(new RunShowCommand(context))
        .addSubcommand(new ReportCommand(context))
        .addSubcommand(new CompareCommand(context))
        .addSubcommand(new LogsCommand(context))
        .addSubcommand("pause", new RunControlCommand(context, RunsClient::pause))
        .addSubcommand("resume", new RunControlCommand(context, RunsClient::resume))
        .addSubcommand("cancel", new RunControlCommand(context, RunsClient::cancel))
        .addSubcommand(new RetryCommand(context))
        .addSubcommand(new ContinueCommand(context))
        .addSubcommand(new CloneCommand(context))
        .addSubcommand(new SteerCommand(context))
        .addSubcommand(takingDashes(new RunPriorityCommand(context)))
        .addSubcommand(takingDashes(new RunTagCommand(context)))
        .addSubcommand(new RunNameCommand(context))
        .addSubcommand(new RunNoteCommand(context))
        .addSubcommand(new ArchiveCommand(context))
        .addSubcommand(new RunRemoveCommand(context))
        .addSubcommand("dataset", DatasetCommand.with(context))
        .addSubcommand(
            "model", ModelCommand.with(context).addSubcommand(new ProposeCommand(context)))
        .addSubcommand("encoder", EncoderCommand.with(context))
        .addSubcommand(new PredictCommand(context))
        .addSubcommand(new ExportCommand(context))
        .addSubcommand(new ImportCommand(context))
        .addSubcommand(TokenCommand.with(context))
        .addSubcommand(new CompletionCommand(context));
    for (CommandProvider provider : ServiceLoader.load(CommandProvider.class)) {
      provider.commands(context).forEach(program::addSubcommand);
    }
    return program;
  }

  /** Lets a command take {@code -5} and {@code -draft} as arguments instead of options. */
  private static CommandLine takingDashes(Object command) {
    return new CommandLine(command)
        .setUnmatchedOptionsArePositionalParams(true)
        .setPosixClusteredShortOptionsAllowed(false);
  }
}
