package io.trainyard.cli;

import io.trainyard.cli.cluster.AuditCommand;
import io.trainyard.cli.cluster.HistoryCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.compare.CompareCommand;
import io.trainyard.cli.dataset.DatasetCommand;
import io.trainyard.cli.encoder.EncoderCommand;
import io.trainyard.cli.model.ModelCommand;
import io.trainyard.cli.predict.PredictCommand;
import io.trainyard.cli.predict.ProposeCommand;
import io.trainyard.cli.run.FilesCommand;
import io.trainyard.cli.run.LogsCommand;
import io.trainyard.cli.run.MultiRunCommand;
import io.trainyard.cli.run.ReportCommand;
import io.trainyard.cli.run.RunListCommand;
import io.trainyard.cli.run.RunShowCommand;
import io.trainyard.cli.run.SingleRunCommand;
import io.trainyard.cli.run.SteerCommand;
import io.trainyard.cli.script.ResumeCommand;
import io.trainyard.cli.script.RunCommand;
import io.trainyard.cli.script.ScriptsCommand;
import io.trainyard.cli.search.SearchCommand;
import io.trainyard.cli.token.TokenCommand;
import io.trainyard.cli.train.CloneCommand;
import io.trainyard.cli.train.FollowCommand;
import io.trainyard.cli.train.LayersCommand;
import io.trainyard.cli.train.TrainCommand;
import io.trainyard.cli.transfer.ExportCommand;
import io.trainyard.cli.transfer.ImportCommand;
import io.trainyard.client.RunsClient;
import java.util.List;
import java.util.ServiceLoader;
import picocli.CommandLine;

/** The commands that use a cluster over its REST API. */
public final class ClientCommands {
  private ClientCommands() {}

  /** Adds the commands in the order in which the help lists them, and the texts of the help. */
  public static CommandLine addTo(CommandLine program, CommandContext context) {
    Subcommands commands = new Subcommands();
    addTo(commands, context);
    return commands.addAllTo(program);
  }

  static void addTo(Subcommands commands, CommandContext context) {
    commands.add("train", () -> TrainCommand.with(context));
    commands.add("run", () -> RunCommand.with(context));
    commands.add("scripts", () -> new ScriptsCommand(context));
    commands.add("search", () -> SearchCommand.with(context));
    commands.add("layers", () -> LayersCommand.with(context));
    commands.add("audit", () -> new AuditCommand(context));
    commands.add("history", () -> new HistoryCommand(context));
    commands.add("runs", () -> new RunListCommand(context));
    commands.add("show", () -> new RunShowCommand(context));
    commands.add("report", () -> new ReportCommand(context));
    commands.add("files", () -> new FilesCommand(context));
    commands.add("compare", () -> new CompareCommand(context));
    commands.add("logs", () -> new LogsCommand(context));
    commands.add("pause", () -> new MultiRunCommand.Control(context, RunsClient::pause));
    commands.add("resume", () -> new ResumeCommand(context));
    commands.add("stop", () -> new FollowCommand.Stop(context));
    commands.add("cancel", () -> new MultiRunCommand.Control(context, RunsClient::cancel));
    commands.add("retry", () -> new FollowCommand.Retry(context));
    commands.add("continue", () -> new FollowCommand.Continue(context));
    commands.add("clone", () -> new CloneCommand(context));
    commands.add("steer", () -> new SteerCommand(context));
    commands.add("priority", () -> takingDashes(new SingleRunCommand.Priority(context)));
    commands.add("tag", () -> takingDashes(new SingleRunCommand.Tag(context)));
    commands.add("name", () -> new SingleRunCommand.Name(context));
    commands.add("note", () -> new SingleRunCommand.Note(context));
    commands.add("archive", () -> new MultiRunCommand.Archive(context));
    commands.add("rm", () -> new MultiRunCommand.Remove(context));
    commands.add("dataset", () -> DatasetCommand.with(context));
    commands.add(
        "model", () -> ModelCommand.with(context).addSubcommand(new ProposeCommand(context)));
    commands.add("encoder", () -> EncoderCommand.with(context));
    commands.add("predict", () -> new PredictCommand(context));
    commands.add("export", () -> new ExportCommand(context));
    commands.add("import", () -> new ImportCommand(context));
    commands.add("token", () -> new TokenCommand(context));
    commands.addToFullList(() -> List.of(new CompletionCommand(context)));
    commands.addToFullList(() ->
        ServiceLoader.load(CommandProvider.class).stream()
            .flatMap(provider -> provider.get().commands(context).stream())
            .toList());
  }

  /** Lets a command take {@code -5} and {@code -draft} as arguments instead of options. */
  private static CommandLine takingDashes(Object command) {
    return new CommandLine(command)
        .setUnmatchedOptionsArePositionalParams(true)
        .setPosixClusteredShortOptionsAllowed(false);
  }
}
