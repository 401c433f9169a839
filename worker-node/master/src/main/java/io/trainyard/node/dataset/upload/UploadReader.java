package io.trainyard.node.dataset.upload;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.DataKinds;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.node.dataset.DatasetPublisher;
import io.trainyard.node.dataset.DatasetStoringProgress;
import io.trainyard.node.dataset.DatasetStoringProgress.ActiveIngest;
import io.trainyard.node.dataset.ItemSampler;
import io.trainyard.node.dataset.upload.PendingUpload.UploadFiles;
import io.trainyard.node.dataset.upload.PendingUpload.UploadItems;
import io.trainyard.node.dataset.upload.StagingDirectories.StagingDirectory;
import io.trainyard.node.service.DatasetUpload;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Moves uploaded files into a staging folder, and parses them into a dataset with a preview.
 * Blocking and thread-safe.
 */
record UploadReader(
    UploadParser uploadParser,
    StagingDirectories stagingDirectories,
    DatasetStoringProgress datasetStoringProgress) {

  UploadFiles take(DatasetUpload upload, String hashes) {
    StagingDirectory directory = stagingDirectories.create();
    try {
      return new UploadFiles(directory.takeFilesOf(upload), hashes, directory);
    } catch (RuntimeException | Error e) {
      directory.close();
      throw e;
    }
  }

  /**
   * Parses the files. If that fails, its temporary files are deleted. Earlier results for the same
   * files stay valid.
   */
  @SuppressWarnings("try") // The entry only shows that an upload is being read.
  UploadItems read(UploadFiles files) {
    StagingDirectory directory = files.directory().createInner();
    @Nullable ParsedDataset dataset = null;
    try (ActiveIngest shown = datasetStoringProgress.start(files.upload().name())) {
      dataset = uploadParser.read(files.upload(), directory.folder());
      return new UploadItems(dataset, preview(dataset), directory);
    } catch (RuntimeException | Error e) {
      if (dataset != null) {
        PendingUpload.closeQuietly(dataset);
      }
      directory.close();
      throw e;
    }
  }

  private static UploadPreview preview(ParsedDataset dataset) {
    try {
      List<ItemSample> samples =
          dataset.rows().isEmpty() ? ItemSampler.pick(dataset) : dataset.rows();
      return new UploadPreview(
          dataset.kind(),
          dataset.training().itemShape().dimensions(),
          dataset.columns(),
          dataset.items(),
          dataset.testItems(),
          dataset.balance().counts(),
          dataset.faultCount(),
          dataset.firstFaults(),
          dataset.warnings(),
          samples,
          dataset.tableColumns(),
          NumberLabel.of(dataset.preparation()),
          dataset.arrangement().warnings(),
          DatasetPublisher.foldsLearnAll(
              dataset.preparation(),
              dataset.arrangement().splits().testDrawn(),
              dataset.items(),
              dataset.balance().counts().size()),
          Optional.ofNullable(dataset.preparation()).map(Preparation::forecastHorizon).orElse(null),
          TagLabel.of(dataset.preparation()),
          DataKinds.of(dataset).seriesPreview().orElse(null),
          BoxLabel.of(dataset.preparation()));
    } catch (IOException e) {
      throw new TrainyardException(ErrorCode.INTERNAL, "The upload cannot be previewed.", e);
    }
  }
}
