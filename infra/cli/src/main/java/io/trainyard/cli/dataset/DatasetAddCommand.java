package io.trainyard.cli.dataset;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.client.NewDataset;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trainyard dataset add}: uploads a dataset, reports faulty items and publishes it. */
@Command(name = "add", mixinStandardHelpOptions = true)
public final class DatasetAddCommand extends ClusterCommand {
  @ArgGroup(exclusive = false)
  private final DatasetFileOptions files = new DatasetFileOptions();

  @Mixin private final DatasetParsingOptions reading = new DatasetParsingOptions();

  @Option(names = "--preview")
  private boolean preview;

  @Option(names = "--yes")
  private boolean yes;

  public DatasetAddCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() throws InterruptedException {
    NewDataset dataset = files.dataset().with(reading.options());
    TerminalOutput terminal = context.terminal();
    context.ensureUp(json);
    DatasetUploader uploader = new DatasetUploader(context, json);
    StagedUpload staged = uploader.stage(dataset, yes);
    if (!preview && (yes || staged.preview().faults() == 0)) {
      uploader.printSummary(staged);
      StoreAnswer stored = uploader.publish(staged.id(), yes);
      terminal.printSentences(json, stored, DatasetText.stored(stored));
      if (!json) {
        terminal.printSentence(nextTraining(stored));
      }
      return ExitCode.OK;
    }
    terminal.printResult(json, staged, UploadPreviewText.of(staged, context.clock(), terminal));
    return preview ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private static String nextTraining(StoreAnswer stored) {
    String requested = stored.reference();
    String name = requested.matches("[\\w.@:-]+") ? requested : stored.id();
    return "Train on it with `trainyard train --dataset " + name + "`.";
  }
}
