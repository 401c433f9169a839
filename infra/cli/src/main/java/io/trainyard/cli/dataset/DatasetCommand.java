package io.trainyard.cli.dataset;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(name = "dataset", mixinStandardHelpOptions = true)
public final class DatasetCommand extends CommandGroup {
  public static CommandLine with(CommandContext context) {
    return new CommandLine(new DatasetCommand())
        .addSubcommand(new DatasetAddCommand(context))
        .addSubcommand(new UploadPublishCommand(context))
        .addSubcommand(new UploadDiscardCommand(context))
        .addSubcommand(new UploadListCommand(context))
        .addSubcommand(new MnistStoreCommand(context))
        .addSubcommand(new DatasetListCommand(context))
        .addSubcommand(new DatasetShowCommand(context))
        .addSubcommand(new DatasetChangeCommand(context))
        .addSubcommand(new DatasetVersionsCommand(context))
        .addSubcommand(new DatasetRemoveCommand(context));
  }
}
