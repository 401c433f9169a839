package io.trainyard.data.item;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.NumberFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ChunkCodecTest {
  private final ChunkCodec codec =
      new ChunkCodec(
          NumberedItems.SHAPE,
          NumberFormat.BYTE,
          TextSlots.NONE,
          new LabelCodec.ClassIndex(10),
          20);

  @Test
  void packsAsManyWholeItemsAsFit() throws IOException {
    List<byte[]> chunks = new ArrayList<>();

    long packed =
        codec.pack(
            new NumberedItems(300),
            LongStream.of(258, 7, 13, 4).iterator(),
            (raw, items) -> chunks.add(raw));

    assertThat(packed).isEqualTo(4);
    assertThat(codec.itemsPerChunk()).isEqualTo(3);
    assertThat(chunks).hasSize(2);
    assertThat(chunks.get(0))
        .containsExactly(0, 8, 0, 0, 1, 2, 0, 7, 0, 0, 0, 7, 0, 3, 0, 0, 0, 13);
    assertThat(chunks.get(1)).containsExactly(0, 4, 0, 0, 0, 4);
  }

  @Test
  void mnistChunksHaveAtMostFiveMillionBytes() {
    ChunkCodec mnist =
        ChunkCodec.of(
            ItemShape.of(28, 28), NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(10));

    assertThat(mnist.itemsPerChunk()).isEqualTo(6361);
    assertThat(mnist.itemsPerChunk() * 786).isLessThanOrEqualTo(5_000_000);
    assertThat((mnist.itemsPerChunk() + 1) * 786).isGreaterThan(5_000_000);
  }

  @Test
  void unpacksWhatItPacked() throws IOException {
    List<byte[]> chunks = new ArrayList<>();
    codec.pack(
        new NumberedItems(3), LongStream.range(0, 3).iterator(), (raw, n) -> chunks.add(raw));

    Chunk chunk = codec.unpack(chunks.get(0));
    Batch batch = new Batch(3, new int[] {0, 1, 2, 3});
    batch.add(chunk, 2);

    assertThat(chunk.items()).isEqualTo(3);
    assertThat(batch.labels()[0]).isEqualTo(2);
    assertThat(NumberedItems.numbers(batch)).containsExactly(2);
  }

  @Test
  void doesNotScaleFloats() throws IOException {
    ChunkCodec floats =
        ChunkCodec.of(
            ItemShape.of(2), NumberFormat.FLOAT, TextSlots.NONE, new LabelCodec.ClassIndex(3));
    java.nio.ByteBuffer raw = java.nio.ByteBuffer.allocate(20);
    raw.putShort((short) 1).putFloat(-1.5f).putFloat(2e20f);
    raw.putShort((short) 2).putFloat(0.25f).putFloat(7);
    Batch batch = new Batch(2, new int[] {1, 0});

    Chunk chunk = floats.unpack(raw.array());
    batch.add(chunk, 0);
    batch.add(chunk, 1);

    assertThat(batch.features()).containsExactly(2e20f, -1.5f, 7, 0.25f);
    assertThat(batch.labels()).containsExactly(1, 2);
    Batch inOrder = new Batch(2, new int[] {0, 1});
    inOrder.add(chunk, 1);
    inOrder.add(chunk, 0);
    assertThat(inOrder.features()).containsExactly(0.25f, 7, -1.5f, 2e20f);
    assertThat(chunk.item(1).getFloat()).isEqualTo(0.25f);
    assertThat(floats.itemsPerChunk()).isEqualTo(500_000);
  }

  @Test
  void rejectsInvalidChunks() {
    assertThatThrownBy(() -> codec.unpack(new byte[7])).isInstanceOf(CorruptChunkException.class);
    assertThatThrownBy(() -> codec.unpack(new byte[0])).isInstanceOf(CorruptChunkException.class);
    assertThatThrownBy(() -> codec.unpack(new byte[24])).isInstanceOf(CorruptChunkException.class);
    assertThatThrownBy(() -> codec.unpack(new byte[] {0, 10, 1, 2, 3, 4}))
        .isInstanceOf(CorruptChunkException.class)
        .hasMessageContaining("label 10 of 10 classes");
  }
}
