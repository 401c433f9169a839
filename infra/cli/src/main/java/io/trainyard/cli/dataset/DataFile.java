package io.trainyard.cli.dataset;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.run.StreamEventJsonLines;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.DatasetsClient;
import io.trainyard.client.NewDataset;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file or folder that a command adds as a dataset before it trains. Data that the cluster has
 * already is not stored again.
 *
 * @param named whether the user has chosen the name; else changed data gets the next free one of
 *     {@code photos}, {@code photos-2} and so on
 */
public record DataFile(NewDataset dataset, boolean named, boolean leaveOutFaults) {
  /**
   * Adds the data; throws INVALID_DATASET if it has faulty items that may not be left out.
   *
   * @param trees whether the run asks for trees, which need rows of pixels as a table
   */
  public StoreAnswer add(CommandContext context, boolean json, boolean trees)
      throws InterruptedException {
    DatasetsClient datasets = context.client().datasets();
    int version = named ? 1 : newestVersion(datasets, context.client().people().submitter());
    DatasetUploader uploader = new DatasetUploader(context, json);
    StagedUpload staged =
        uploader.stage(
            new NewDataset(name(version), dataset.content(), dataset.options()), leaveOutFaults);
    staged = trees ? asTable(staged, datasets) : staged;
    if (!leaveOutFaults && staged.preview().faults() > 0) {
      throw refuseFaults(staged, context, json);
    }
    uploader.printSummary(staged);
    try {
      return uploader.publish(staged.id(), leaveOutFaults);
    } catch (TrainyardException e) {
      if (named || e.code() != ErrorCode.NAME_TAKEN) {
        throw e;
      }
      context
          .terminal()
          .notice(
              Words.safe(
                  "The data differs from %s, and becomes the separate dataset %s. To correct or add items and learn whether that helps, use `trainyard dataset change %1$s`."
                      .formatted(name(version), name(version + 1))));
      StagedUpload renamed =
          datasets.change(staged.id(), new UploadChange(name(version + 1), null));
      return uploader.publish(renamed.id(), leaveOutFaults);
    }
  }

  private StagedUpload asTable(StagedUpload staged, DatasetsClient datasets) {
    return staged.preview().dataWarnings().stream()
        .filter(guess ->
            guess.code().equals(ImportNote.READ_AS_PICTURES.name())
                && dataset.options().series().as() == null)
        .findFirst()
        .map(guess ->
            datasets.change(
                staged.id(), new UploadChange(null, guess.applyTo(dataset.options()).fields())))
        .orElse(staged);
  }

  private int newestVersion(DatasetsClient datasets, @Nullable String person) {
    Set<String> taken = DatasetNames.of(datasets.list().datasets()).all();
    int version = 1;
    while (taken.contains(DatasetNames.ofPerson(person, name(version + 1)))) {
      version++;
    }
    return version;
  }

  private String name(int version) {
    return version == 1 ? dataset.name() : dataset.name() + "-" + version;
  }

  private static TrainyardException refuseFaults(
      StagedUpload staged, CommandContext context, boolean json) {
    TerminalOutput output = context.terminal();
    output.printResult(
        json,
        StreamEventJsonLines.named("upload", staged),
        UploadPreviewText.of(staged, context.clock(), output));
    return new TrainyardException(
        ErrorCode.INVALID_DATASET,
        "The data has "
            + QuantityFormat.count(staged.preview().faults(), "faulty item")
            + ". Correct the data, or add --yes to train on the rest.");
  }
}
