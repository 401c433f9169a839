package io.trainyard.cli.dataset;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.client.DatasetsClient;
import io.trainyard.client.NewDataset;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import java.util.function.Consumer;

/** Uploads and publishes a dataset, and shows the progress on a terminal. */
record DatasetUploader(CommandContext context, boolean json) {
  /** With {@code yes}, the master guesses an unclear label if it can. */
  StagedUpload stage(NewDataset dataset, boolean yes) {
    try (TransferProgressLine line =
        new TransferProgressLine(
            context.terminal(),
            !json,
            "Uploading",
            "The master checks and stores the upload ...")) {
      DatasetsClient datasets = context.client().datasets();
      return yes ? datasets.stage(dataset, line) : datasets.stageOrAsk(dataset, line);
    }
  }

  /** Prints how the master has understood the files, and which items are left out. */
  void printSummary(StagedUpload staged) {
    if (!json) {
      UploadSummaryText.of(staged.preview())
          .forEach(line -> context.terminal().printWrapped(line, UploadSummaryText.LABEL_WIDTH));
      UploadPreviewText.faults("left out", staged.preview()).forEach(context.terminal()::print);
    } else {
      staged.preview().dataWarnings().stream()
          .filter(warning -> warning.code().equals(ImportNote.LABEL_GUESSED.name()))
          .forEach(warning -> context.terminal().notice(warning.sentence()));
    }
  }

  StoreAnswer publish(String upload, boolean leaveOutFaults) throws InterruptedException {
    Consumer<String> progress = json ? step -> {} : context.terminal()::redraw;
    try {
      return new DatasetStoreCall(context.client().datasets(), progress)
          .publish(upload, leaveOutFaults);
    } finally {
      progress.accept("");
    }
  }
}
