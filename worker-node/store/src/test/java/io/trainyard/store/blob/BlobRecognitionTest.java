package io.trainyard.store.blob;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.system.file.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlobRecognitionTest {
  @ParameterizedTest
  @CsvSource({
    "configuration.json,MODEL",
    "checkpoint.json,CHECKPOINT",
    "archive/data.pkl,MANIFEST",
    "train.py,MANIFEST"
  })
  void theFirstEntryOfAZipFileTellsItsKind(String entry, BlobKind kind, @TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("blob");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.putNextEntry(new ZipEntry(entry));
    }

    assertThat(BlobRecognition.of(Digests.sha256OfFile(file), file))
        .map(BlobRecord::kind)
        .contains(kind);
  }
}
