package io.trainyard.node.simulation.sharing;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Items of 12 random bytes in three classes, which the first byte determines. */
final class Examples {
  static final ItemShape SHAPE = ItemShape.of(12);
  static final int CLASSES = 3;

  private Examples() {}

  static InMemorySplitData mixed(int count, int partSize) {
    return of(count, partSize, (index, random) -> random.nextInt(256));
  }

  static InMemorySplitData sortedByClass(int count, int partSize) {
    return of(
        count, partSize, (index, random) -> index * CLASSES / count * 86 + random.nextInt(84));
  }

  /** The classes are far apart, so the loss goes to zero. */
  static InMemorySplitData separable(int count, int partSize) {
    return of(count, partSize, (index, random) -> random.nextInt(CLASSES) * 127);
  }

  /** Nine of ten items have the first class. */
  static InMemorySplitData imbalanced(int count, int partSize) {
    return of(count, partSize, (index, random) -> random.nextInt(index % 7 == 0 ? 256 : 85));
  }

  /** All pixels of a picture are equal to the first. */
  static InMemorySplitData pictures(ItemShape shape, int count, int partSize) {
    return of(shape, count, partSize, (index, random) -> random.nextInt(256));
  }

  @FunctionalInterface
  private interface FirstByte {
    int of(int index, Random random);
  }

  private static InMemorySplitData of(int count, int partSize, FirstByte firstByte) {
    return of(SHAPE, count, partSize, firstByte);
  }

  private static InMemorySplitData of(
      ItemShape shape, int count, int partSize, FirstByte firstByte) {
    ChunkCodec codec =
        ChunkCodec.of(shape, NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(CLASSES));
    Random random = new Random(count);
    List<Chunk> chunks = new ArrayList<>();
    byte[] item = new byte[shape.size()];
    for (int first = 0; first < count; first += partSize) {
      ByteBuffer raw =
          ByteBuffer.allocate(Math.min(partSize, count - first) * (Short.BYTES + item.length));
      for (int index = first; raw.hasRemaining(); index++) {
        random.nextBytes(item);
        item[0] = (byte) firstByte.of(index, random);
        if (!shape.equals(SHAPE)) {
          Arrays.fill(item, item[0]);
        }
        raw.putShort((short) ((item[0] & 0xFF) * CLASSES / 256)).put(item);
      }
      chunks.add(codec.unpack(raw.array()));
    }
    return new InMemorySplitData(chunks);
  }
}
