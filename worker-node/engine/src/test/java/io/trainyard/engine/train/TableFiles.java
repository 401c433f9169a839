package io.trainyard.engine.train;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableDatasetReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a table from its file. */
public final class TableFiles {
  private TableFiles() {}

  public static ParsedDataset read(
      DatasetFile table,
      Optional<DatasetFile> test,
      UploadOptions options,
      Path folder,
      StagingLimits limits)
      throws IOException {
    try (ProfiledTable profiled =
        ProfiledTable.open(
            table, folder, options.delimiter(), options.header(), ProfiledTable.namesIn(options))) {
      return TableDatasetReader.read(
          profiled, new Upload(Upload.SentAs.TABLE, table, test, options, folder, limits));
    }
  }
}
