package io.trainyard.cli.predict;

import io.trainyard.cli.CommandContext;
import io.trainyard.cli.EnumNames;
import io.trainyard.cli.JsonLinesCommand;
import io.trainyard.cli.NewFileCheck;
import io.trainyard.cli.UsageException;
import io.trainyard.cli.model.ModelLookup;
import io.trainyard.client.FileToClassify;
import io.trainyard.client.FileToClassify.Kind;
import io.trainyard.client.ModelsClient;
import io.trainyard.client.TextFiles;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.Preparation.FolderUse;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard predict}: asks a model about files. */
@Command(
    name = "predict",
    mixinStandardHelpOptions = true,
    description = {
      "Predict the class or number of pictures, texts, recordings or the rows of a table with a model.",
      "A file is a picture, a table like those for `trainyard dataset add`, or a .json file with"
          + " one item: the cells of a row ({\"width\": 1.4}) or a list of all values. For a"
          + " folder, each picture in it gets an answer.",
      "A table is read with the same settings as the training table. Missing columns are filled"
          + " like missing values in training.",
      "For a model of texts, a .txt file is one text, a folder stands for its .txt files, and a .csv"
          + " file with one column has a text in each line.",
      "Recordings can have any form that `trainyard dataset add` reads. Each window of a log gets an answer."
          + " The folder or zip file that a sensor app exports is one recording.",
      "If you name a run that is still training, its newest checkpoint is used."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  trainyard predict last seven.png",
      "  trainyard predict last new-rows.csv",
      "  trainyard predict last --text \"Where is my parcel?\"",
      "  trainyard predict production new-rows.csv -o answers.csv",
      "  trainyard predict production photos/ -o answers.csv",
      "  trainyard predict my-running-run photo.jpg --top 1 --json"
    })
public final class PredictCommand extends JsonLinesCommand {
  /** No model has more classes. */
  private static final int MAX_TOP = 1000;

  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(
      index = "0",
      paramLabel = "MODEL",
      description =
          "`last` for the newest model, a label, a model id or its first characters, or the id or"
              + " name of a run, finished or not.")
  private String model;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "FILE|FOLDER",
      description = "The files with the items.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--text",
      paramLabel = "TEXT",
      description =
          "A text to ask about, for a model with one column of texts. You can repeat this option.")
  private List<String> texts = new ArrayList<>();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description =
          "Write a CSV file: all columns of the table, or the names of the pictures, with the"
              + " prediction, its probability, and whether the item is unlike the training data.")
  private @Nullable Path output;

  @Option(names = "--force", description = "Replace the output file if it exists.")
  private boolean force;

  @Option(
      names = "--strict",
      description =
          "Refuse each row with a cell that is missing or cannot be read, instead of filling it.")
  private boolean strict;

  @Option(
      names = "--top",
      paramLabel = "N",
      description =
          "Show the N most likely classes of each picture, or of each table row with --json"
              + " (default: ${DEFAULT-VALUE}).")
  private int top = 3;

  @Option(
      names = "--invert",
      paramLabel = "MODE",
      completionCandidates = InvertNames.class,
      description =
          "Invert light and dark: ${COMPLETION-CANDIDATES} (default: auto). If the model was"
              + " trained on drawings, such as the digits of MNIST, auto inverts pictures with a"
              + " light edge.")
  private Invert invert = Invert.AUTO;

  @Option(
      names = "--fit",
      paramLabel = "MODE",
      completionCandidates = FitNames.class,
      description =
          "The part of the picture to use: ${COMPLETION-CANDIDATES} (default: auto). ink crops it"
              + " to the drawing; whole uses all of it. auto uses ink for drawings if the model was"
              + " trained on drawings, such as the digits of MNIST.")
  private Fit fit = Fit.AUTO;

  private static final class InvertNames extends EnumNames {
    private static final long serialVersionUID = 1L;

    InvertNames() {
      super(Invert.class);
    }
  }

  private static final class FitNames extends EnumNames {
    private static final long serialVersionUID = 1L;

    FitNames() {
      super(Fit.class);
    }
  }

  public PredictCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    checkOptions();
    List<FileToClassify> given = checkedFiles();
    top = Math.min(top, MAX_TOP);
    TrainyardClient client = context.client();
    String run = ModelLookup.runId(client, model);
    PredictionView view = view();
    ModelsClient models = strict ? client.models().strict() : client.models();
    ItemClassifier items = new ItemClassifier(models, run, top, invert, fit, view);
    TableClassifier tables = new TableClassifier(models, run, context.terminal(), json, strict);
    if (!texts.isEmpty()) {
      String column = textColumn(client.models().inputs(run));
      texts.forEach(text -> items.addText(column, text));
    }
    int failedRows = 0;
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

  private PredictionView view() {
    if (output != null) {
      return new PredictionCsvFile(output, context.terminal());
    }
    return json
        ? new PredictionJsonLines(context.terminal(), top)
        : new PredictionText(context.terminal(), top);
  }

  private static String textColumn(ModelInputs model) {
    Preparation preparation = model.anyPreparation();
    if (preparation != null && preparation.texts().size() == 1) {
      return preparation.texts().get(0).name();
    }
    throw new UsageException(
        "--text needs a model with exactly one column of texts. Give a file instead.");
  }

  private void checkOptions() {
    if (files.isEmpty() && texts.isEmpty()) {
      throw new UsageException("Give a FILE|FOLDER with the items, or --text.");
    }

    if (top < 1) {
      throw new UsageException("--top must be at least 1.");
    }
  }

  private Optional<Preparation> preparation() {
    TrainyardClient client = context.client();
    return Optional.ofNullable(
        client.models().inputs(ModelLookup.runId(client, model)).anyPreparation());
  }

  /** The model decides what a folder or a .txt file stands for, and is asked only about those. */
  private List<FileToClassify> recognisedFiles() {
    if (checked(() -> FileToClassify.mayHaveRecordings(files))
        && folderUse(preparation()) == FolderUse.WHOLE) {
      return checked(() -> FileToClassify.ofRecordings(files));
    }
    Optional<Preparation> preparation =
        checked(() -> TextFiles.areAmong(files)) ? preparation() : Optional.empty();
    if (folderUse(preparation) == FolderUse.NONE && files.stream().anyMatch(Files::isDirectory)) {
      throw new UsageException("This model takes the rows of a table: give a table, not a folder.");
    }
    Optional<TextFiles> textFiles =
        preparation.flatMap(Preparation::textFileTable).map(TextFiles::new);
    return checked(
        () -> textFiles.isPresent() ? textFiles.get().of(files) : FileToClassify.of(files));
  }

  private static FolderUse folderUse(Optional<Preparation> preparation) {
    return preparation.map(Preparation::folderUse).orElse(FolderUse.ITEM_FILES);
  }

  private static <T> T checked(Supplier<T> lookAtFiles) {
    try {
      return lookAtFiles.get();
    } catch (TrainyardException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Checks everything that can be wrong before the first prediction. */
  private List<FileToClassify> checkedFiles() {
    List<FileToClassify> given = recognisedFiles();
    if (output != null) {
      NewFileCheck.check(output, force);
      boolean tables = given.stream().anyMatch(file -> file.kind() == Kind.TABLE);
      if (tables && given.size() + texts.size() > 1) {
        throw new UsageException("With --output, give either one table or only pictures.");
      }
    }
    return given;
  }
}
