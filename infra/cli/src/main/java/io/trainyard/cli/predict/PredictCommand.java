package io.trainyard.cli.predict;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.EnumNames;
import io.trainyard.cli.command.JsonLinesCommand;
import io.trainyard.cli.command.OutputFile;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.model.ModelLookup;
import io.trainyard.client.FileToClassify;
import io.trainyard.client.FileToClassify.Kind;
import io.trainyard.client.ModelsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "predict", mixinStandardHelpOptions = true)
public final class PredictCommand extends JsonLinesCommand {
  /** No model has more classes than this. */
  private static final int MAX_TOP = 1000;

  private static final int USUAL_TOP = 3;

  @Parameters(index = "0", paramLabel = "MODEL", descriptionKey = "model")
  private String model = "";

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "FILE|FOLDER",
      descriptionKey = "file-folder")
  private List<Path> files = new ArrayList<>();

  @Option(names = "--text", paramLabel = "TEXT")
  private List<String> texts = new ArrayList<>();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE")
  private @Nullable Path output;

  @Option(names = "--force")
  private boolean force;

  @Option(names = "--strict")
  private boolean strict;

  @Option(names = "--dates", paramLabel = "day-first|month-first")
  private @Nullable String dates;

  @Option(names = "--encoding", paramLabel = "NAME")
  private @Nullable String encoding;

  @Option(names = "--totals")
  private boolean totals;

  @Option(names = "--threshold", paramLabel = "PROBABILITY")
  private @Nullable Double threshold;

  @Option(names = "--top", paramLabel = "N")
  private int top = USUAL_TOP;

  @Option(names = "--invert", paramLabel = "MODE", completionCandidates = InvertNames.class)
  private Invert invert = Invert.AUTO;

  @Option(names = "--fit", paramLabel = "MODE", completionCandidates = FitNames.class)
  private Fit fit = Fit.AUTO;

  private static final class InvertNames extends EnumNames {
    InvertNames() {
      super(Invert.class);
    }
  }

  private static final class FitNames extends EnumNames {
    FitNames() {
      super(Fit.class);
    }
  }

  public PredictCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    if (top < 1) {
      throw new UsageException("--top must be at least 1.");
    }
    if (dates != null && !dates.matches("(?i)(day|month)-first")) {
      throw new UsageException("--dates must be day-first or month-first.");
    }
    List<FileToClassify> given = checkedFiles();
    // A CSV file needs one class, but asking for three tells whether the model has only two.
    top = output == null ? Math.min(top, MAX_TOP) : USUAL_TOP;
    TrainyardClient client = context.client();
    String run = ModelLookup.runId(client, model);
    ModelsClient models = withOptions(client.models());
    ModelInputs inputs = client.models().inputs(run);
    if (LabelType.of(inputs).kind().hasBoxes()) {
      return detect(models, run, inputs.labels(), given);
    }

    PredictionView view = view();
    ItemClassifier items =
        new ItemClassifier(
            models, run, top, invert, fit, ItemClassifier.PICTURES_PER_REQUEST, view);
    TableClassifier tables = new TableClassifier(models, run, context.terminal(), json, strict);
    OptionalInt listed =
        mayBeListed(given) ? tables.listed(files, top, output) : OptionalInt.empty();
    if (listed.isPresent()) {
      return listed.getAsInt() == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
    }
    if (!texts.isEmpty()) {
      String column = textColumn(inputs);
      texts.forEach(text -> items.addText(column, text));
    }
    int failedRows = files.isEmpty() && texts.isEmpty() ? tables.forecast(top, output) : 0;
    for (FileToClassify file : given) {
      if (file.kind() == Kind.TABLE) {
        items.flush();
        failedRows += tables.classify(file.path(), top, output);
      } else {
        items.add(file);
      }
    }
    items.flush();
    view.close();
    return items.failures() + failedRows == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private ModelsClient withOptions(ModelsClient plain) {
    ModelsClient models = totals ? plain.totals() : plain;
    models = dates == null ? models : models.dayFirst(dates.equalsIgnoreCase("day-first"));
    models = encoding == null ? models : models.encoding(encoding);
    models = threshold == null ? models : models.withThreshold(threshold);
    return strict ? models.strict() : models;
  }

  /** A folder stands only for its pictures here, because its tables are annotations. */
  private int detect(
      ModelsClient models, String run, List<String> classes, List<FileToClassify> given) {
    if (given.isEmpty()
        || !texts.isEmpty()
        || given.stream().anyMatch(file -> file.kind() != Kind.PICTURE)) {
      throw new UsageException("This model detects objects: give pictures, or folders of them.");
    }
    PredictionView view =
        output == null
            ? view()
            : new DetectionFile(output, classes, given.size(), context.terminal());
    ItemClassifier items =
        new ItemClassifier(
            models, run, top, invert, fit, ItemClassifier.PICTURES_PER_DETECTION, view);
    given.forEach(items::add);
    items.flush();
    view.close();
    return items.failures() == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  /**
   * A folder can be sent with its table only without these options, which apply to single files.
   */
  private boolean mayBeListed(List<FileToClassify> given) {
    return !json
        && texts.isEmpty()
        && invert == Invert.AUTO
        && fit == Fit.AUTO
        && given.stream().allMatch(file -> file.kind() == Kind.PICTURE);
  }

  private PredictionView view() {
    if (output != null) {
      return new PredictionCsvFile(output, context.terminal());
    }
    return json
        ? new PredictionJsonLines(context.terminal(), top)
        : new PredictionText(context.terminal(), top);
  }

  private static String textColumn(ModelInputs model) {
    Preparation preparation = model.preparation();
    if (preparation != null && preparation.texts().size() == 1) {
      return preparation.texts().get(0).name();
    }
    throw new UsageException(
        "--text needs a model with exactly one column of texts. Give a file instead.");
  }

  /** Checks everything that can be wrong before the first prediction. */
  private List<FileToClassify> checkedFiles() {
    List<FileToClassify> given = new GivenFiles(context, model, files).recognise();
    if (output != null) {
      OutputFile.check(output, force);
      boolean tables = given.stream().anyMatch(file -> file.kind() == Kind.TABLE);
      if (tables && given.size() + texts.size() > 1) {
        throw new UsageException("With --output, give either one table or only pictures.");
      }
    }
    return given;
  }
}
