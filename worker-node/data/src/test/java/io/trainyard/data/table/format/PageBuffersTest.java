package io.trainyard.data.table.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageBuffersTest {
  @TempDir Path folder;

  @Test
  void keepsLargePagesOffTheHeapAndRefusesTooManyBeforeUnpackingThem() throws IOException {
    byte[] page = new byte[17_000_001];
    new Random(1).nextBytes(page);
    PageBuffers buffers = new PageBuffers("a", folder, 20 << 20);

    for (int i = 0; i < 2; i++) {
      ByteBuffer read = buffers.read(new ByteArrayInputStream(page), page.length);
      assertThat(read.isDirect()).isTrue();
      assertThat(read.mismatch(ByteBuffer.wrap(page))).isEqualTo(-1);
    }
    assertThatThrownBy(() -> buffers.read(InputStream.nullInputStream(), page.length))
        .hasMessageStartingWith("a unpacks to more than the limit of 20 MB");
  }
}
