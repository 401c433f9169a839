package io.trainyard.data.picture;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;

/** Reads zip files of pictures. */
abstract class PictureReaderFixture {
  @TempDir Path folder;

  ParsedDataset read(PictureArchiveBuilder pictures, UploadOptions options) throws IOException {
    return read(pictures.zip(), options);
  }

  ParsedDataset read(byte[] zip, UploadOptions options) throws IOException {
    DatasetFile file = DatasetFile.of(Files.write(folder.resolve("a.zip"), zip), "a.zip");
    return new PictureFolderReader()
        .read(
            new Upload(
                Upload.SentAs.ARCHIVE,
                file,
                Optional.empty(),
                options,
                folder,
                new StagingLimits(1 << 28, () -> {})));
  }

  static UploadOptions options(@Nullable PictureSize size, boolean grey) {
    Map<String, String> fields = new HashMap<>(Map.of("grey", Boolean.toString(grey)));
    if (size != null) {
      fields.put("resize", size.toString());
    }
    return UploadOptions.of(fields);
  }
}
