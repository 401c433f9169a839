package io.trainyard.data.item.parts;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabelSkewTest {
  private static final int ITEMS = 10_000;

  private final Random random = new Random(1);

  @Test
  void sortedClassesAreSkewed() throws IOException {
    assertThat(isSkewed(ITEMS, 1_000, index -> Math.floorDiv(index * 10, ITEMS))).isTrue();
    assertThat(isSkewed(ITEMS, 50, index -> index < ITEMS / 2 ? 0 : 1)).isTrue();
  }

  @Test
  void aClassThatANewVersionHasAppendedIsSkewed() throws IOException {
    assertThat(isSkewed(ITEMS, 1_000, index -> index < 9_500 ? random.nextInt(9) : 9)).isTrue();
  }

  @Test
  void numbersWithATrendAreSkewed() throws IOException {
    assertThat(isSkewed(ITEMS, 1_000, index -> index / 5_000.0 + random.nextGaussian())).isTrue();
  }

  @Test
  void mixedLabelsAreNotSkewedWhateverTheSizeOfTheParts() throws IOException {
    for (int trial = 0; trial < 40; trial++) {
      int size = 10 + random.nextInt(2_000);
      int classes = 1 + random.nextInt(100);

      assertThat(isSkewed(8 * size + random.nextInt(4), size, index -> random.nextInt(classes)))
          .as("%s classes in parts of %s", classes, size)
          .isFalse();
    }
  }

  @Test
  void aRareClassIsNotSkewed() throws IOException {
    assertThat(isSkewed(ITEMS, 500, index -> random.nextInt(200) == 0 ? 1 : 0)).isFalse();
  }

  /** A sample at even distances would see only one of them. */
  @ParameterizedTest
  @ValueSource(ints = {2, 4, 10})
  void classesThatTakeTurnsAreNotSkewed(int classes) throws IOException {
    assertThat(isSkewed(ITEMS, 2_048, index -> index % classes)).isFalse();
  }

  @Test
  void aSinglePartIsNotSkewedEvenIfItIsSorted() throws IOException {
    assertThat(isSkewed(ITEMS, ITEMS, index -> index)).isFalse();
  }

  private static boolean isSkewed(int items, int partSize, IntToDoubleFunction label)
      throws IOException {
    ChunkCodec codec =
        ChunkCodec.of(ItemShape.of(1), NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.Floats(1));
    ByteBuffer raw = ByteBuffer.allocate(items * (Double.BYTES + 1));
    for (int index = 0; index < items; index++) {
      raw.putDouble(label.applyAsDouble(index)).put((byte) 0);
    }
    return LabelSkew.isSkewed(
        new InMemorySplitData(List.of(codec.unpack(raw.array()))), new ItemParts(items, partSize));
  }
}
