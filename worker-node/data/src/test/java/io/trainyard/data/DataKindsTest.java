package io.trainyard.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataKindsTest {
  @TempDir Path folder;

  /** Each archive would also be taken by the reader of the line below it. */
  @ParameterizedTest
  @CsvSource({
    "a=1/x_TRAIN.parquet a=1/x_TEST.parquet, RecordingDatasetReader",
    "part-0.parquet part-1.parquet a.txt b.txt, TableUploadReader",
    "spam/1.txt ham/1.txt, TextFolderReader",
    "cat/1.png cat/1.txt dog/1.png dog/1.txt, PictureFolderReader",
  })
  void asksForRecordingsThenParquetThenTextsThenPictures(String paths, String reader)
      throws IOException {
    Path zip = folder.resolve("upload.zip");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      for (String path : paths.split(" ", 0)) {
        out.putNextEntry(new ZipEntry(path));
      }
    }
    Upload upload =
        new Upload(
            Upload.SentAs.ARCHIVE,
            DatasetFile.of(zip, "upload.zip"),
            Optional.empty(),
            UploadOptions.NONE,
            folder,
            new StagingLimits(1 << 20, () -> {}));

    assertThat(DataKinds.readerOf(upload).getClass().getSimpleName()).isEqualTo(reader);
  }
}
