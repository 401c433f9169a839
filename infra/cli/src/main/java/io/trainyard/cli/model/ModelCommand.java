package io.trainyard.cli.model;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(name = "model", mixinStandardHelpOptions = true)
public final class ModelCommand extends CommandGroup {
  public static CommandLine with(CommandContext context) {
    return new CommandLine(new ModelCommand())
        .addSubcommand(new ModelListCommand(context))
        .addSubcommand(new ModelDownloadCommand(context))
        .addSubcommand(new ModelExportCommand(context))
        .addSubcommand(new ModelLabelCommand(context))
        .addSubcommand(new ModelUnlabelCommand(context))
        .addSubcommand(new ModelThresholdCommand(context))
        .addSubcommand(new ModelImprovementCommand(context))
        .addSubcommand(new ModelRemoveCommand(context));
  }
}
