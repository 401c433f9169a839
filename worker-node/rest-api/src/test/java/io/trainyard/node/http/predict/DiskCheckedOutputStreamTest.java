package io.trainyard.node.http.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.node.service.UploadedFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskCheckedOutputStreamTest {
  @TempDir Path folder;

  @Test
  void aLongAnswerEndsBeforeTheDiskIsFull() throws IOException {
    AtomicInteger checks = new AtomicInteger();
    byte[] part = new byte[(int) (DiskCheckedOutputStream.CHECK_INTERVAL_BYTES / 2)];
    try (DiskCheckedOutputStream answer =
        new DiskCheckedOutputStream(
            OutputStream.nullOutputStream(),
            bytes -> {
              if (checks.incrementAndGet() == 2) {
                throw new IllegalStateException("full");
              }
            })) {
      answer.write(part);
      assertThat(checks).hasValue(0);
      answer.write(part);
      answer.write(part);
      assertThat(checks).hasValue(1);

      assertThatThrownBy(() -> answer.write(part)).hasMessage("full");
    }
  }

  @Test
  void onlyACompressedTableNeedsMoreSpaceThanItsFile() throws IOException {
    assertThat(mostUnpackedBytes("PKW,PS\n".getBytes(java.nio.charset.StandardCharsets.UTF_8)))
        .isEqualTo(7);
    assertThat(mostUnpackedBytes(new byte[] {'P', 'K', 3, 4})).isEqualTo(4 * 1032);
    assertThat(mostUnpackedBytes(new byte[] {0x1F, (byte) 0x8B, 8})).isEqualTo(3 * 1032);
  }

  private long mostUnpackedBytes(byte[] table) throws IOException {
    Path file = Files.write(folder.resolve("table"), table);
    return new ReceivedItems.TableFile(new UploadedFile(file, "table")).mostUnpackedBytes();
  }
}
