package io.trainyard.cli.dataset;

import static io.trainyard.cli.command.ClusterCommand.JSON_HELP;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.CommandGroup;
import io.trainyard.cli.command.ListOptions;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.client.DatasetNames;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.contract.internal.label.LabelType;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "dataset", mixinStandardHelpOptions = true, addMethodSubcommands = false)
public final class DatasetCommand extends CommandGroup {
  private final CommandContext context;

  private DatasetCommand(CommandContext context) {
    this.context = context;
  }

  public static CommandLine with(CommandContext context) {
    return inOrder(
        new DatasetCommand(context),
        new DatasetAddCommand(context),
        "publish",
        "discard",
        "uploads",
        "mnist",
        "list",
        new DatasetShowCommand(context),
        new DatasetChangeCommand(context),
        "versions",
        "remove");
  }

  @Command(name = "publish", mixinStandardHelpOptions = true)
  void publish(
      @Parameters(paramLabel = "UPLOAD", descriptionKey = "upload") String upload,
      @Option(names = "--yes") boolean yes,
      @Option(names = "--json", description = JSON_HELP) boolean json)
      throws InterruptedException {
    StoreAnswer stored = new DatasetUploader(context, json).publish(upload, yes);
    context.terminal().printSentences(json, stored, DatasetText.stored(stored));
  }

  @Command(name = "discard", mixinStandardHelpOptions = true)
  void discard(@Parameters(paramLabel = "UPLOAD", descriptionKey = "upload") String upload) {
    context.client().datasets().discard(upload);
    context.terminal().printSentence(Words.safe("Upload " + upload + " was discarded."));
  }

  @Command(name = "uploads", mixinStandardHelpOptions = true)
  void uploads(@Option(names = "--json", description = JSON_HELP) boolean json) {
    UploadList uploads = context.client().datasets().uploads();
    Table table = new Table("ID", "~NAME", ">ITEMS", ">CLASSES", ">FAULTS", "SINCE");
    for (StagedUpload upload : uploads.uploads()) {
      table.row(
          upload.id(),
          upload.name(),
          QuantityFormat.count(upload.preview().items()),
          LabelType.of(upload.preview()).brief(),
          QuantityFormat.count(upload.preview().faults()),
          context.times().ago(upload.stagedAt()));
    }
    String empty = "There are no uploads. `trainyard dataset add --preview` creates one.";
    context.terminal().printList(json, uploads, table, empty);
  }

  /** Stores MNIST or synthetic digits. */
  @Command(name = "mnist", mixinStandardHelpOptions = true)
  void mnist(
      @Option(names = "--synthetic") boolean synthetic,
      @Option(names = "--json", description = JSON_HELP) boolean json)
      throws InterruptedException {

    DatasetStoreCall call =
        new DatasetStoreCall(context.client().datasets(), context.terminal()::notice);
    StoreAnswer stored = synthetic ? call.syntheticDigits() : call.mnist();
    context.terminal().printSentences(json, stored, DatasetText.stored(stored));
  }

  @Command(name = "list", mixinStandardHelpOptions = true)
  void list(@Mixin ListOptions options) {
    DatasetList all = context.client().datasets().list();
    DatasetList datasets =
        new DatasetList(
            options.wanted(context, all.datasets(), DatasetView::submittedBy),
            all.storing(),
            all.earlierVersions());
    String empty =
        options.none("datasets", options.mine ? "" : "`trainyard dataset mnist` stores MNIST.");
    context.terminal().printList(options.json, datasets, table(datasets), empty);
  }

  private Table table(DatasetList datasets) {
    Table table = new Table("ID", "~NAME", ">ITEMS", ">CLASSES", ">STORED", ">COPIES", "SINCE");
    for (DatasetView dataset : datasets.datasets()) {
      table.row(
          "%.12s".formatted(dataset.id()),
          DatasetText.names(dataset)
              + (dataset.version() == null ? "" : " (version " + dataset.versionNumber() + ")")
              + (dataset.synthetic() ? " (synthetic)" : ""),
          QuantityFormat.count(dataset.items()),
          LabelType.of(dataset).brief(),
          QuantityFormat.bytes(dataset.storedBytes()),
          Integer.toString(dataset.copies()),
          context.times().ago(dataset.storedAt()));
    }
    return table.withPeople(datasets.datasets(), DatasetView::submittedBy);
  }

  @Command(name = "versions", mixinStandardHelpOptions = true)
  void versions(
      @Parameters(paramLabel = "DATASET", descriptionKey = "reference.dataset") String dataset,
      @Option(names = "--json", description = JSON_HELP) boolean json) {
    DatasetList versions = context.client().datasets().versions(dataset);
    Table table = new Table("VERSION", "ID", ">ITEMS", "SINCE", "~CHANGES");
    for (DatasetView version : versions.datasets()) {
      table.row(
          version.versionName(),
          "%.12s".formatted(version.id()),
          QuantityFormat.count(version.items()),
          context.times().ago(version.storedAt()),
          DatasetText.changes(version));
    }
    context.terminal().printList(json, versions, table, "");
  }

  @Command(name = "rm", mixinStandardHelpOptions = true)
  void remove(
      @Parameters(paramLabel = "DATASET", descriptionKey = "reference.dataset") String reference) {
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
    String text =
        onlyTheName
            ? "The name %s was removed. The dataset stays as %s."
                .formatted(dataset, DatasetText.names(view.withoutName(dataset)))
            : "Dataset %s was removed.".formatted(removed);
    context.terminal().printSentence(Words.safe(text));
  }
}
