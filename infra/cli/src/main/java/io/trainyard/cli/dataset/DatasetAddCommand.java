package io.trainyard.cli.dataset;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.cli.TerminalOutput;
import io.trainyard.client.NewDataset;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import java.util.Objects;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trainyard dataset add}: uploads a dataset, reports faulty items and publishes it. */
@Command(
    name = "add",
    mixinStandardHelpOptions = true,
    description = {
      "Upload and store a dataset.",
      "A dataset is a table (.csv, .tsv, .xlsx, .ods, .arff, .jsonl or .parquet; .csv and .tsv can be"
          + " compressed), a folder of Parquet files, a"
          + " folder or zip file of pictures, or a set of IDX files. Put the pictures of each class"
          + " in their own folder, name them by class (cat.1.jpg), or add a table such as labels.csv"
          + " with file names and classes or numbers.",
      "The command starts the cluster if necessary, and prints how it understood the files. With --preview, it lists all columns of a"
          + " table; --column changes how a column is used.",
      "With --preview, or if some items are faulty, the dataset is not saved yet: within an hour,"
          + " save it with `trainyard dataset publish`, or delete it with `trainyard dataset discard`."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  trainyard dataset add iris.csv --label species",
      "  trainyard dataset add titanic.csv --column Ticket=left-out \\",
      "    --column Pclass=category",
      "  trainyard dataset add sales.csv --decimal comma --preview",
      "  trainyard dataset add pictures/ --name signs --resize 32x32 --test-share 0.1",
      "  trainyard dataset add train.zip --test test.zip --preview",
      "  trainyard dataset add --name fashion \\",
      "    --train-images train-images-idx3-ubyte.gz \\",
      "    --train-labels train-labels-idx1-ubyte.gz \\",
      "    --test-images t10k-images-idx3-ubyte.gz \\",
      "    --test-labels t10k-labels-idx1-ubyte.gz"
    })
public final class DatasetAddCommand extends ClusterCommand {
  @ArgGroup(exclusive = false)
  private final DatasetFileOptions files = new DatasetFileOptions();

  @Mixin private final DatasetParsingOptions reading = new DatasetParsingOptions();

  @Option(
      names = "--preview",
      description = "Upload and show the dataset, but do not publish it yet.")
  private boolean preview;

  @Option(
      names = "--yes",
      description =
          "Leave out faulty items and publish the rest. If the label is unclear, take a column of classes that fits.")
  private boolean yes;

  public DatasetAddCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() throws InterruptedException {
    NewDataset dataset = files.dataset().with(reading.options());
    TerminalOutput commandOutput = context.terminal();
    context.cluster().ensureUp(json ? commandOutput.errorConsole() : commandOutput.console());
    DatasetUploader uploader = new DatasetUploader(context, json);
    StagedUpload staged = uploader.stage(dataset, yes);
    if (!preview && (yes || staged.preview().faults() == 0)) {
      uploader.printSummary(staged);
      StoreAnswer stored = uploader.publish(staged.id(), yes);
      commandOutput.printSentences(json, stored, DatasetText.stored(stored));
      if (!json) {
        commandOutput.printSentence(nextTraining(stored));
      }
      return ExitCode.OK;
    }
    commandOutput.printResult(
        json, staged, UploadPreviewText.of(staged, context.clock(), commandOutput));
    return preview ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private static String nextTraining(StoreAnswer stored) {
    String requested = Objects.requireNonNullElse(stored.otherName(), stored.name());
    String name = requested.matches("[\\w.-]+") ? requested : stored.id();
    return "Train on it with `trainyard train --dataset " + name + "`.";
  }
}
