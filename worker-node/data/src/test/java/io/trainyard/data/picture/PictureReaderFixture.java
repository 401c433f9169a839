package io.trainyard.data.picture;

import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

/** Reads zip files of pictures. */
abstract class PictureReaderFixture {
  @TempDir Path folder;

  ParsedDataset read(PictureArchiveBuilder pictures, PictureOptions options) throws IOException {
    return read(pictures.zip(), options);
  }

  ParsedDataset read(byte[] zip, PictureOptions options) throws IOException {
    DatasetFile file = new DatasetFile(Files.write(folder.resolve("a.zip"), zip), "a.zip");
    return PictureDatasetReader.read(
        file,
        Optional.empty(),
        options,
        folder,
        new StagingLimits(1 << 28, () -> {}),
        HoldOut.NONE);
  }
}
