package io.trainyard.data.item;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LabelCodecTest {
  private static final NumberLabel PRICE =
      new NumberLabel(
          500,
          new NumberLabel.Levels(0, 1e6, 500, 100),
          new NumberLabel.Targets(0, 1000, null, 500, 100));

  @Test
  void tagsTakeOneBitEach() {
    double[] labels = new Random(1).ints(7 * 9, 0, 2).asDoubleStream().toArray();
    LabelCodec codec = new LabelCodec.Tags(9);
    Chunk chunk = chunk(codec, labels);

    assertThat(codec.bytes()).isEqualTo(2);
    for (int i = 0; i < labels.length; i++) {
      assertThat(chunk.labelValue(i / 9, i % 9)).isEqualTo(labels[i]);
    }
  }

  @Test
  void labelsOfSeveralFloatsReachABatchExactly() {
    Random random = new Random(1);
    for (int values = 1; values <= 5; values++) {
      double[] labels = random.doubles(7L * values).map(x -> 1e9 + x).toArray();
      Chunk chunk = chunk(new LabelCodec.Floats(values), labels);
      Batch batch = new Batch(7, new int[] {0});

      for (int item = 0; item < 7; item++) {
        batch.add(chunk, item);
      }

      assertThat(batch.labels()).containsExactly(labels);
      assertThat(batch.features()).containsExactly(0, 1, 2, 3, 4, 5, 6);
    }
  }

  @Test
  void theTwoBytesOfAnOlderDatasetAreTheValueOfTheirLevel() {
    byte[] raw = {(byte) 0x9c, 0x40, 0, 0, 0, 0};

    Chunk chunk = codec(new LabelCodec.Level(PRICE.levels())).unpack(raw);

    assertThat(chunk.labelValue(0, 0)).isEqualTo(PRICE.levels().valueOf(40_000));
    assertThat(chunk.label(0)).isZero();
  }

  @Test
  void showsANumberAsItWasWrittenAndALevelWithoutFalseDigits() {
    assertThat(PRICE.textOf(123_456.789)).isEqualTo("123456.789");
    assertThat(PRICE.textOf(400)).isEqualTo("400");
    assertThat(PRICE.textOf(PRICE.levels().valueOf(PRICE.levels().levelOf(412.5))))
        .isEqualTo("412.5");
  }

  @Test
  void refusesNumbersThatNoReaderStores() {
    for (double label : new double[] {Double.NaN, Double.NEGATIVE_INFINITY, 1e31}) {
      assertThatThrownBy(() -> chunk(new LabelCodec.Floats(1), label))
          .isInstanceOf(CorruptChunkException.class)
          .hasMessageContaining("impossible label");
    }
  }

  private static Chunk chunk(LabelCodec codec, double... labels) {
    int items = labels.length / codec.values();
    ByteBuffer raw = ByteBuffer.allocate(items * (codec.bytes() + Float.BYTES));
    for (int item = 0; item < items; item++) {
      codec.write(Arrays.copyOfRange(labels, item * codec.values(), labels.length), raw);
      raw.putFloat(item);
    }
    return codec(codec).unpack(raw.array());
  }

  private static ChunkCodec codec(LabelCodec labels) {
    return ChunkCodec.of(ItemShape.of(1), NumberFormat.FLOAT, TextSlots.NONE, labels);
  }
}
