package io.trainyard.cli.model;

import io.trainyard.cli.command.ActionCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.CommandGroup;
import io.trainyard.contract.model.ModelView;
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
        .addSubcommand(
            "rm", ActionCommand.of(context, "MODEL", "model", model -> remove(context, model)));
  }

  private static String remove(CommandContext context, String model) {
    ModelView found = ModelLookup.find(context.client(), model);
    // The model's id could also mean an identical model of another person.
    context.client().models().remove(found.runId());
    return "Model " + found.id() + " was removed.";
  }
}
