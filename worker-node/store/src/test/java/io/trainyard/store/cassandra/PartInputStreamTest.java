package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartInputStreamTest {
  @Test
  void joinsThePartsForReadsOfAnyLength() throws IOException {
    Random random = new Random(5);
    byte[] bytes = new byte[5_000];
    random.nextBytes(bytes);
    List<ByteBuffer> parts =
        IntStream.range(0, 5).mapToObj(i -> ByteBuffer.wrap(bytes, i * 1_000, 1_000)).toList();
    byte[] joined = new byte[bytes.length];

    try (PartInputStream in = new PartInputStream(parts.iterator())) {
      joined[0] = (byte) in.read();
      int done = 1;
      while (done < joined.length) {
        int read = in.read(joined, done, Math.min(joined.length - done, 1 + random.nextInt(1_500)));
        assertThat(read).isPositive();
        done += read;
      }
      assertThat(in.read()).isEqualTo(-1);
      assertThat(in.read(new byte[3], 0, 3)).isEqualTo(-1);
    }

    assertThat(joined).isEqualTo(bytes);
  }

  @Test
  void requestsNoFurtherPartWhenItIsClosedEarly() throws IOException {
    AtomicInteger requested = new AtomicInteger();
    PartInputStream in =
        new PartInputStream(
            IntStream.range(0, 100)
                .mapToObj(i -> ByteBuffer.wrap(new byte[] {(byte) requested.incrementAndGet()}))
                .iterator());
    assertThat(in.read()).isEqualTo(1);

    in.close();

    assertThat(requested).hasValue(1);
    assertThatThrownBy(in::read).isInstanceOf(IOException.class);
  }
}
