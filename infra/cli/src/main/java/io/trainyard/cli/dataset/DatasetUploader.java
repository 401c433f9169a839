package io.trainyard.cli.dataset;

import io.trainyard.cli.CommandContext;
import io.trainyard.cli.TransferProgressLine;
import io.trainyard.client.NewDataset;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;

/** Uploads and publishes a dataset, and shows the progress on a terminal. */
record DatasetUploader(CommandContext context, boolean json) {
  StagedUpload stage(NewDataset dataset) {
    TransferProgressLine line =
        new TransferProgressLine(
            context.terminal(), !json, "Uploading", "The master checks and stores the upload ...");
    try {
      return context.client().datasets().stage(dataset, line);
    } finally {
      line.clear();
    }
  }

  /** Prints how the master has understood the files, and which items are left out. */
  void printSummary(StagedUpload staged) {
    if (!json) {
      UploadSummaryText.of(staged.preview())
          .forEach(line -> context.terminal().printWrapped(line, UploadSummaryText.LABEL_WIDTH));
      UploadPreviewText.faults("left out", staged.preview()).forEach(context.terminal()::print);
    }
  }

  StoreAnswer publish(String upload, boolean leaveOutFaults) throws InterruptedException {
    return UploadPublishCommand.publish(context, upload, leaveOutFaults, json);
  }
}
