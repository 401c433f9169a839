package io.trainyard.data.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZipDirectorySizeTest {
  private static final String EMPTY_END = "PK\5\6" + "\0".repeat(18);

  @TempDir Path folder;

  private Path zip(int entries, String comment) throws IOException {
    Path file = folder.resolve("a.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.setComment(comment);
      for (int i = 0; i < entries; i++) {
        zip.putNextEntry(new ZipEntry("entry-" + i));
      }
    }
    return file;
  }

  @Test
  void usesTheLargestSizeWhenTheCommentHasASecondEndRecord() throws IOException {
    Path file = zip(1000, EMPTY_END + " and more");

    try (ZipFile read = new ZipFile(file.toFile())) {
      assertThat(read.size()).as("as Java reads it").isEqualTo(1000);
    }
    assertThat(ZipDirectorySize.of(file).orElseThrow()).isGreaterThan(50_000);
  }

  @Test
  void returnsEmptyForFilesThatAreNotZips() throws IOException {
    assertThat(ZipDirectorySize.of(Files.writeString(folder.resolve("a"), ""))).isEmpty();
    byte[] text = "PK, but not a zip at all".getBytes(StandardCharsets.UTF_8);
    assertThat(ZipDirectorySize.of(Files.write(folder.resolve("b"), text))).isEmpty();
  }
}
