package io.trainyard.cli.model;

import static io.trainyard.cli.command.ClusterCommand.JSON_HELP;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.CommandGroup;
import io.trainyard.cli.command.EnumNames;
import io.trainyard.cli.command.ListOptions;
import io.trainyard.cli.command.OutputFile;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.cli.text.Table;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.TransferProgress;
import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.model.ModelLabel;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Improvement;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "model", mixinStandardHelpOptions = true, addMethodSubcommands = false)
public final class ModelCommand extends CommandGroup {
  private static final String TOKENIZER =
      "It takes tokens: export to a .zip file to get the tokenizer and programs that use it.";

  enum Format {
    ONNX
  }

  private static final class FormatNames extends EnumNames {
    FormatNames() {
      super(Format.class);
    }
  }

  private final CommandContext context;

  private ModelCommand(CommandContext context) {
    this.context = context;
  }

  public static CommandLine with(CommandContext context) {
    return inOrder(
        new ModelCommand(context),
        "list",
        "download",
        "export",
        "label",
        "unlabel",
        new ModelThresholdCommand(context),
        "improvement",
        "remove");
  }

  @Command(name = "list", mixinStandardHelpOptions = true)
  void list(@Mixin ListOptions options) {
    ModelList all = context.client().models().list();
    ModelList models =
        options.mine
            ? ModelList.of(options.wanted(context, all.models(), ModelView::submittedBy))
            : all;
    DatasetNames datasets =
        context.datasetNames(options.json, models.models().stream().map(ModelView::dataset));
    String empty = options.none("models", "`trainyard train cnn` trains one.");
    context.terminal().printList(options.json, models, table(models, datasets), empty);
    if (!options.json) {
      ScoreText.caveat(SharedItems.of(models.models(), ModelView::datasetId, ModelView::estimate))
          .ifPresent(context.terminal()::printSentence);
    }
  }

  private Table table(ModelList models, DatasetNames datasets) {
    String score = ScoreText.title(models.models().stream().map(m -> m.testScore().metric()));
    Table table =
        new Table("ID", "MODEL", "~DATASET", ">" + score, ">SIZE", "~RUN", "~LABELS", "CREATED");
    for (ModelView model : models.models()) {
      String name = model.runName();
      Estimate estimate = model.estimate();
      table.row(
          "%.12s".formatted(model.id()),
          ModelNames.PLAIN.of(model),
          datasets.of(model.dataset(), model.datasetId()),
          estimate == null
              ? ScoreText.value(model.testScore())
              : VerdictSentences.PLAIN.figure(estimate),
          QuantityFormat.bytes(model.bytes() + Encoder.bytesInExport(model.hyperparameters())),
          model.runId() + (name == null ? "" : " (" + name + ")"),
          String.join(" ", model.labels()),
          context.times().ago(model.createdAt()));
    }
    return table.withPeople(models.models(), ModelView::submittedBy);
  }

  /** Downloads a model and checks that it is complete. */
  @Command(name = "download", mixinStandardHelpOptions = true)
  void download(
      @Parameters(paramLabel = "MODEL", descriptionKey = "reference.model") String model,
      @Mixin OutputFile output,
      @Option(names = "--stored") boolean stored,
      @Option(names = "--json", description = JSON_HELP) boolean json) {
    var client = context.client();
    ModelView view = ModelLookup.find(client, model);
    Path destination = output.orElse(fileName(view, ".zip"));
    if (stored) {
      client.models().download(view.id(), destination, TransferProgress.NONE);
    } else {
      client.models().downloadWithEncoder(view.id(), destination, TransferProgress.NONE);
    }
    Map<String, String> result = Map.of("modelId", view.id(), "file", destination.toString());
    context.terminal().printSentences(json, result, List.of(saved(view, destination)));
    HistoryNotice.print(context.terminal(), Stream.of(view));
  }

  /** Downloads a model in a format that other programs run. */
  @Command(name = "export", mixinStandardHelpOptions = true)
  void export(
      @Parameters(paramLabel = "MODEL", descriptionKey = "reference.model") String model,
      @Mixin OutputFile output,
      @Option(
              names = "--format",
              paramLabel = "FORMAT",
              defaultValue = "ONNX",
              completionCandidates = FormatNames.class)
          Format format,
      @Option(names = "--json", description = JSON_HELP) boolean json) {
    var client = context.client();
    ModelView view = ModelLookup.find(client, model);
    Path destination = output.orElse(fileName(view, "-onnx.zip"));
    client.models().downloadOnnx(view.id(), destination, TransferProgress.NONE);
    String text = saved(view, destination);
    context
        .terminal()
        .printSentences(
            json,
            Map.of(
                "modelId",
                view.id(),
                "file",
                destination.toString(),
                "format",
                format.name().toLowerCase(Locale.ROOT)),
            lacksTokenizer(view, destination) ? List.of(text, TOKENIZER) : List.of(text));
  }

  private static boolean lacksTokenizer(ModelView view, Path destination) {
    return destination.toString().toLowerCase(Locale.ROOT).endsWith(".onnx")
        && Encoder.of(view.hyperparameters())
            .filter(e -> e.input() == Encoder.Input.TEXTS)
            .isPresent();
  }

  private static Path fileName(ModelView view, String ending) {
    return Path.of(
        "%s-%.12s".formatted(view.model().name().toLowerCase(Locale.ROOT), view.id()) + ending);
  }

  private static String saved(ModelView view, Path file) {
    return "Model %s was saved as %s (%s)."
        .formatted(view.id(), file, QuantityFormat.bytes(file.toFile().length()));
  }

  /** Gives a model a label that only one model can have. */
  @Command(name = "label", mixinStandardHelpOptions = true)
  void label(
      @Parameters(index = "0", paramLabel = "MODEL", descriptionKey = "reference.model")
          String model,
      @Parameters(index = "1", paramLabel = "LABEL", descriptionKey = "label") String label,
      @Option(names = "--json", description = JSON_HELP) boolean json) {
    ModelLabel.check(label);
    var client = context.client();
    ModelView found = ModelLookup.find(client, model);
    ModelView labelled = client.models().label(found.runId(), label);
    String text = "The model of run " + labelled.runId() + " now has the label " + label + ".";
    context.terminal().printSentences(json, labelled, List.of(text));
  }

  @Command(name = "unlabel", mixinStandardHelpOptions = true)
  void unlabel(
      @Parameters(paramLabel = "LABEL", descriptionKey = "label") String label,
      @Option(names = "--json", description = JSON_HELP) boolean json) {
    ModelLabel.check(label);
    var client = context.client();
    ModelView bearer = ModelLookup.labelled(client, label);
    ModelView without = client.models().unlabel(bearer.runId(), label);
    String text = "The model of run " + without.runId() + " no longer has the label " + label + ".";
    context.terminal().printSentences(json, without, List.of(text));
  }

  /** Says whether a model is better than an earlier one. */
  @Command(name = "improvement", mixinStandardHelpOptions = true)
  void improvement(
      @Parameters(paramLabel = "MODEL", descriptionKey = "reference.model") String model,
      @Option(names = "--since", paramLabel = "MODEL") @Nullable String since,
      @Option(names = "--json", description = JSON_HELP) boolean json) {
    TrainyardClient client = context.client();
    String earlier = since == null ? null : ModelLookup.runId(client, since);
    Improvement found = client.models().improvement(ModelLookup.runId(client, model), earlier);
    context.terminal().printSentences(json, found, List.of(Words.safe(found.sentence())));
  }

  @Command(name = "rm", mixinStandardHelpOptions = true)
  void remove(@Parameters(paramLabel = "MODEL", descriptionKey = "model") String model) {
    ModelView found = ModelLookup.find(context.client(), model);
    // The model's id could also mean an identical model of another person.
    context.client().models().remove(found.runId());
    context.terminal().printSentence(Words.safe("Model " + found.id() + " was removed."));
  }
}
