package io.trainyard.cli.dataset;

import io.trainyard.cli.command.ActionCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.CommandGroup;
import io.trainyard.client.DatasetNames;
import io.trainyard.contract.dataset.DatasetView;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(name = "dataset", mixinStandardHelpOptions = true)
public final class DatasetCommand extends CommandGroup {
  public static CommandLine with(CommandContext context) {
    return new CommandLine(new DatasetCommand())
        .addSubcommand(new DatasetAddCommand(context))
        .addSubcommand(new UploadPublishCommand(context))
        .addSubcommand(
            "discard", ActionCommand.of(context, "UPLOAD", "upload", id -> discard(context, id)))
        .addSubcommand(new UploadListCommand(context))
        .addSubcommand(new MnistStoreCommand(context))
        .addSubcommand(new DatasetListCommand(context))
        .addSubcommand(new DatasetShowCommand(context))
        .addSubcommand(new DatasetChangeCommand(context))
        .addSubcommand(new DatasetVersionsCommand(context))
        .addSubcommand(
            "rm",
            ActionCommand.of(
                context, "DATASET", "reference.dataset", name -> remove(context, name)));
  }

  private static String discard(CommandContext context, String upload) {
    context.client().datasets().discard(upload);
    return "Upload " + upload + " was discarded.";
  }

  private static String remove(CommandContext context, String reference) {
    var datasets = context.client().datasets();
    DatasetView view = datasets.find(reference);
    String dataset = DatasetNames.inFull(reference, view);
    boolean onlyTheName = view.hasName(dataset) && !view.otherNames().isEmpty();
    // An id means one version, and a name all of them.
    boolean all = view.hasName(dataset) && view.version() != null;
    datasets.remove(onlyTheName || all ? dataset : view.id());
    boolean one = !all && (view.version() != null || dataset.equals(view.versionName()));
    String removed =
        one ? view.versionName() : DatasetText.names(view) + (all ? " with all its versions" : "");
    return onlyTheName
        ? "The name %s was removed. The dataset stays as %s."
            .formatted(dataset, DatasetText.names(view.withoutName(dataset)))
        : "Dataset %s was removed.".formatted(removed);
  }
}
