package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.store.blob.Checksums;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BlobPartOutputStreamTest {
  @Test
  void cutsAnyWritesIntoFullPartsAndAShorterLastOne() {
    Random random = new Random(7);
    byte[] bytes = new byte[2 * BlobPartTable.PART_BYTES + 5];
    random.nextBytes(bytes);
    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    List<Integer> sizes = new ArrayList<>();

    try (BlobPartOutputStream out =
        new BlobPartOutputStream(part -> {
          sizes.add(part.remaining());
          joined.writeBytes(Checksums.toArray(part));
        })) {
      out.write(bytes[0]);
      for (int done = 1, next; done < bytes.length; done += next) {
        next = Math.min(bytes.length - done, random.nextInt(1_500_000));
        out.write(bytes, done, next);
      }
    }

    assertThat(sizes).containsExactly(BlobPartTable.PART_BYTES, BlobPartTable.PART_BYTES, 5);
    assertThat(joined.toByteArray()).isEqualTo(bytes);
  }

  @Test
  void anEmptyStreamHasNoParts() {
    List<Object> parts = new ArrayList<>();

    new BlobPartOutputStream(parts::add).close();

    assertThat(parts).isEmpty();
  }
}
