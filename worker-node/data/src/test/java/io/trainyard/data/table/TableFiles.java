package io.trainyard.data.table;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.data.table.file.TableText;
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
    try (TableText text = TableText.open(table, folder)) {
      ProfiledTable profiled = ProfiledTable.of(text, options);
      return TableDatasetReader.read(
          profiled, new Upload(Upload.SentAs.TABLE, table, test, options, folder, limits));
    }
  }
}
