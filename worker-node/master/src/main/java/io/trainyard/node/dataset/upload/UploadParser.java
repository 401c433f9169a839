package io.trainyard.node.dataset.upload;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.data.DataKinds;
import io.trainyard.data.idx.IdxDatasetReader;
import io.trainyard.data.idx.IdxFilePaths;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.ink.StyleMeasurement;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.data.table.column.UnclearLabelException;
import io.trainyard.node.dataset.FreeDiskCheck;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.DatasetUpload.Content;
import io.trainyard.node.service.UploadedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads an upload with the reader for its format. Blocking. Safe for use by any thread. */
public record UploadParser(FreeDiskCheck disk) {

  /**
   * Reads an upload; throws INVALID_DATASET if it cannot be used at all.
   *
   * @param folder for unpacked files, which are needed until the result is closed
   */
  public ParsedDataset read(DatasetUpload upload, Path folder) {
    try {
      ParsedDataset dataset = readOrGuess(upload, folder);
      LabelKind asked = upload.options().predict();
      if (asked != null && asked.isList() && LabelKind.of(dataset.preparation()) != asked) {
        dataset.close();
        throw DatasetErrors.invalidOption("predict", ReasonCode.TAGS_NEED_TABLE, upload.name());
      }
      return withStyle(dataset);
    } catch (IOException e) {
      throw disk.unreadable(e);
    }
  }

  /** Pictures that did not come as files all have the size of the items. */
  private static ParsedDataset withStyle(ParsedDataset dataset) throws IOException {
    try {
      return StyleMeasurement.addTo(dataset, /* resized= */ false);
    } catch (IOException | RuntimeException e) {
      dataset.close();
      throw e;
    }
  }

  private ParsedDataset readOrGuess(DatasetUpload upload, Path folder) throws IOException {
    try {
      return read(upload.content(), upload.options(), folder);
    } catch (UnclearLabelException unclear) {
      if (upload.ask()) {
        throw unclear;
      }
      return read(upload.content(), unclear.guess(upload.options()), folder)
          .with(unclear.warning());
    }
  }

  private ParsedDataset read(Content content, UploadOptions options, Path folder)
      throws IOException {
    StagingLimits limits = new StagingLimits(StagingLimits.MAX_FILE_BYTES, disk::check);
    if (content instanceof Content.Idx idx) {
      if (options.predict() != null && options.predict().hasBoxes()) {
        throw BoxRefusal.NONE.of(idx.name());
      }
      IdxDatasetReader.checkOptions(options, "IDX files");
      IdxFilePaths files =
          new IdxFilePaths(
              idx.trainImages(), idx.trainLabels(), idx.testImages(), idx.testLabels(), idx.name());
      return IdxDatasetReader.read(files, folder, limits, HoldOut.of(options));
    }
    if (content instanceof Content.Csv csv) {
      return DataKinds.read(
          new Upload(
              Upload.SentAs.TABLE,
              csv.table().asDatasetFile(),
              testFile(csv.test()),
              options,
              folder,
              limits));
    }
    Content.Pictures zip = (Content.Pictures) content;
    return DataKinds.read(
        new Upload(
            Upload.SentAs.ARCHIVE,
            zip.archive().asDatasetFile(),
            testFile(zip.test()),
            options,
            folder,
            limits));
  }

  private static Optional<DatasetFile> testFile(@Nullable UploadedFile file) {
    return Optional.ofNullable(file).map(UploadedFile::asDatasetFile);
  }
}
