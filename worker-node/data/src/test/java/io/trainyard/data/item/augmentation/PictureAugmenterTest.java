package io.trainyard.data.item.augmentation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.threads.ComputeThreads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PictureAugmenterTest {
  private static final int SIDE = 21;
  private static final int MIDDLE = SIDE / 2;
  private static final int PICTURES = 200;
  private static final PictureAugmentation ALL =
      new PictureAugmentation(0.1, 15, 0.2, true, 0.3, false);

  /** Grows by 10 with each column, so that a value tells where it comes from. */
  private static int rising(int row, int column) {
    return 10 * column;
  }

  @Test
  void mirrorReversesHalfOfThePicturesAndTheOthersInTheNextEpoch() {
    PictureAugmentation mirror = new PictureAugmentation(0, 0, 0, true, 0, false);
    ItemShape shape = ItemShape.of(SIDE, SIDE);
    int mirrored = 0;
    for (int i = 0; i < PICTURES; i++) {
      int mark = i;
      IntBinaryOperator pixels = (row, column) -> row == 0 ? mark : rising(row, column);
      float[] first = change(mirror, shape, bytes(pixels), 1, i);
      float[] second = change(mirror, shape, bytes(pixels), 2, PICTURES - i);
      float[] reversed = picture((row, column) -> pixels.applyAsInt(row, SIDE - 1 - column));
      assertThat(List.of(first, second)).containsExactlyInAnyOrder(picture(pixels), reversed);
      mirrored += Arrays.equals(first, reversed) ? 1 : 0;
    }
    assertThat(mirrored).isBetween(PICTURES / 3, 2 * PICTURES / 3);
  }

  @Test
  void aBatchOnSeveralThreadsHasThePicturesOfItsPositions() throws IOException {
    ItemShape shape = ItemShape.of(SIDE, SIDE);
    Chunk chunk = chunk(shape, bytes(PictureAugmenterTest::rising));
    List<float[]> expected = change(ALL, PictureAugmenterTest::rising);
    PictureAugmenter augmenter = new PictureAugmenter(ALL, shape, 7);
    augmenter.moveTo(1, 0);
    Batch batch = new Batch(PICTURES / 2, IntStream.range(0, shape.size()).toArray());
    batch.augmentWith(augmenter);
    List<float[]> changed = new ArrayList<>();

    ComputeThreads before = new ComputeThreads(5).install();
    try (BatchLoader items =
        new InMemorySplitData(Collections.nCopies(PICTURES, chunk)).inOrder()) {
      while (items.next(batch)) {
        for (int at = 0; at < batch.features().length; at += shape.size()) {
          changed.add(Arrays.copyOfRange(batch.features(), at, at + shape.size()));
        }
      }
    } finally {
      before.install().close();
    }

    assertThat(changed).containsExactlyElementsOf(expected);
  }

  @Test
  void shiftMovesByUpToItsShareAndRepeatsTheEdge() {
    List<Float> moves = new ArrayList<>();
    for (float[] changed :
        change(new PictureAugmentation(0.2, 0, 0, false, 0, false), PictureAugmenterTest::rising)) {
      float move = (at(changed, MIDDLE, MIDDLE) - 10 * MIDDLE) / 10;
      moves.add(move);
      for (int column = 0; column < SIDE; column++) {
        float from = Math.max(0, Math.min(SIDE - 1, column + move));
        assertThat(at(changed, 3, column)).isCloseTo(10 * from, within(0.01f));
      }
    }
    assertThat(moves).allMatch(move -> Math.abs(move) <= 0.2f * SIDE);
    assertThat(moves).anyMatch(move -> move > 3).anyMatch(move -> move < -3);
  }

  @Test
  void onlyRunsWithOwnLayersMoveByWholePixels() {
    Hyperparameters classic =
        Hyperparameters.defaultsOf(ModelType.CNN).with(HyperparameterCatalog.SHIFT, 2.0 / SIDE);

    assertThat(moves(classic)).hasSizeGreaterThan(5);
    assertThat(moves(classic.with(HyperparameterCatalog.LAYERS, "lenet-5")))
        .containsExactlyInAnyOrder(-20, -10, 0, 10, 20);
  }

  /** Returns the different moves in tenths of a pixel. */
  private static List<Integer> moves(Hyperparameters settings) {
    return change(PictureAugmentation.of(settings, ModelType.CNN), PictureAugmenterTest::rising)
        .stream()
        .map(changed -> Math.round(at(changed, MIDDLE, MIDDLE) - 10 * MIDDLE))
        .distinct()
        .toList();
  }

  @Test
  void zoomChangesTheScaleAroundTheCentre() {
    List<Float> scales = new ArrayList<>();
    for (float[] changed :
        change(
            new PictureAugmentation(0, 0, 0.25, false, 0, false), PictureAugmenterTest::rising)) {
      assertThat(at(changed, MIDDLE, MIDDLE)).isCloseTo(10 * MIDDLE, within(0.01f));
      scales.add(10 / (at(changed, 0, MIDDLE + 1) - at(changed, 0, MIDDLE)));
    }
    assertThat(scales).allMatch(scale -> scale > 0.749f && scale < 1.251f);
    assertThat(scales).anyMatch(scale -> scale > 1.2f).anyMatch(scale -> scale < 0.8f);
  }

  @Test
  void rotationTurnsAroundTheCentreInBothDirections() {
    List<Double> angles = new ArrayList<>();
    for (float[] changed :
        change(new PictureAugmentation(0, 30, 0, false, 0, false), PictureAugmenterTest::rising)) {
      float centre = at(changed, MIDDLE, MIDDLE);
      float right = at(changed, MIDDLE, MIDDLE + 1) - centre;
      float down = at(changed, MIDDLE + 1, MIDDLE) - centre;
      assertThat(Math.hypot(right, down)).as("distances stay the same").isCloseTo(10, within(0.01));
      angles.add(Math.toDegrees(Math.atan2(down, right)));
    }
    assertThat(angles).allMatch(angle -> Math.abs(angle) < 30.1);
    assertThat(angles).anyMatch(angle -> angle > 25).anyMatch(angle -> angle < -25);
  }

  @Test
  void brightnessMultipliesAllPixelsAndKeepsThemBelowWhite() {
    Set<Float> factors = new HashSet<>();
    for (float[] changed :
        change(new PictureAugmentation(0, 0, 0, false, 0.5, false), PictureAugmenterTest::rising)) {
      float factor = at(changed, 0, 1) / 10;
      factors.add(factor);
      assertThat(at(changed, 5, SIDE - 1)).isCloseTo(Math.min(255, 200 * factor), within(0.05f));
    }
    assertThat(factors).allMatch(factor -> factor > 0.499f && factor < 1.501f);
    assertThat(factors).hasSizeGreaterThan(PICTURES / 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 7})
  void everyChannelIsChangedInTheSameWay(int channels) {
    SplittableRandom random = new SplittableRandom(3);
    ItemShape shape = ItemShape.of(13, 9, channels);
    byte[] one = new byte[13 * 9];
    random.nextBytes(one);
    byte[] all = new byte[shape.size()];
    for (int i = 0; i < all.length; i++) {
      all[i] = one[i / channels];
    }

    float[] grey = change(ALL, ItemShape.of(13, 9), one, 1, 5);
    float[] colours = change(ALL, shape, all, 1, 5);

    for (int i = 0; i < all.length; i++) {
      assertThat(colours[i]).isEqualTo(grey[i / channels]);
    }
  }

  @Test
  void changeDependsOnlyOnSeedEpochAndPosition() {
    byte[] item = bytes(PictureAugmenterTest::rising);
    ItemShape shape = ItemShape.of(SIDE, SIDE);
    float[] first = change(ALL, shape, item, 2, 5);

    assertThat(change(ALL, shape, item, 2, 5)).isEqualTo(first);
    assertThat(change(ALL, shape, item, 3, 5)).isNotEqualTo(first);
    assertThat(change(ALL, shape, item, 2, 6)).isNotEqualTo(first);
    Batch batch = batch(new PictureAugmenter(ALL, shape, 8), shape, 2, 5);
    batch.add(chunk(shape, item), 0);
    assertThat(batch.features()).as("another seed").isNotEqualTo(first);
  }

  @Test
  void itemsOfABatchHaveTheirOwnPositions() {
    ItemShape shape = ItemShape.of(SIDE, SIDE);
    byte[] item = bytes(PictureAugmenterTest::rising);
    Batch batch =
        new Batch(2, IntStream.range(0, shape.size()).map(i -> shape.size() - 1 - i).toArray());
    PictureAugmenter augmenter = new PictureAugmenter(ALL, shape, 7);
    batch.augmentWith(augmenter);
    augmenter.moveTo(2, 4);
    batch.add(chunk(shape, item), 0);
    batch.add(chunk(shape, item), 0);

    float[] second = change(ALL, shape, item, 2, 5);

    for (int i = 0; i < shape.size(); i++) {
      assertThat(batch.features()[shape.size() + i]).isEqualTo(second[shape.size() - 1 - i]);
    }
  }

  @Test
  void anyChangeOfAnyPictureStaysWithinItsColours() {
    SplittableRandom random = new SplittableRandom(11);
    for (int i = 0; i < 500; i++) {
      ItemShape shape = ItemShape.of(1 + random.nextInt(12), 1 + random.nextInt(12), 3);
      PictureAugmentation any =
          new PictureAugmentation(
              random.nextDouble(0.5),
              random.nextDouble(180),
              random.nextDouble(0.5),
              random.nextBoolean(),
              0,
              false);
      byte[] item = new byte[shape.size()];
      for (int k = 0; k < item.length; k++) {
        item[k] = (byte) (100 + random.nextInt(50));
      }

      for (float value : change(any, shape, item, 1, i)) {
        assertThat(value).isBetween(99.99f / 255, 149.01f / 255);
      }
    }
  }

  @Test
  void refusesItemsThatAreNoPictures() {
    assertThatThrownBy(() -> new PictureAugmenter(ALL, ItemShape.of(13), 1))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining("Only pictures");
  }

  private static List<float[]> change(PictureAugmentation augmentation, IntBinaryOperator pixels) {
    ItemShape shape = ItemShape.of(SIDE, SIDE);
    byte[] item = bytes(pixels);
    return IntStream.range(0, PICTURES)
        .mapToObj(position -> change(augmentation, shape, item, 1, position))
        .toList();
  }

  private static float[] change(
      PictureAugmentation augmentation, ItemShape shape, byte[] item, int epoch, long position) {
    Batch batch = batch(new PictureAugmenter(augmentation, shape, 7), shape, epoch, position);
    batch.add(chunk(shape, item), 0);
    return batch.features();
  }

  private static Batch batch(
      PictureAugmenter augmenter, ItemShape shape, int epoch, long position) {
    Batch batch = new Batch(1, IntStream.range(0, shape.size()).toArray());
    batch.augmentWith(augmenter);
    augmenter.moveTo(epoch, position);
    return batch;
  }

  private static Chunk chunk(ItemShape shape, byte[] item) {
    byte[] raw = new byte[Character.BYTES + item.length];
    System.arraycopy(item, 0, raw, Character.BYTES, item.length);
    return ChunkCodec.of(shape, NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(2))
        .unpack(raw);
  }

  private static byte[] bytes(IntBinaryOperator pixels) {
    byte[] item = new byte[SIDE * SIDE];
    for (int i = 0; i < item.length; i++) {
      item[i] = (byte) pixels.applyAsInt(i / SIDE, i % SIDE);
    }
    return item;
  }

  private static float[] picture(IntBinaryOperator pixels) {
    byte[] item = bytes(pixels);
    float[] floats = new float[item.length];
    for (int i = 0; i < item.length; i++) {
      floats[i] = (item[i] & 0xFF) * (1f / 255f);
    }
    return floats;
  }

  /** A pixel on the scale from 0 to 255. */
  private static float at(float[] picture, int row, int column) {
    return 255 * picture[row * SIDE + column];
  }
}
