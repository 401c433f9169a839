package io.trainyard.engine.extension.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.model.trees.TreeEnsemble;
import io.trainyard.engine.model.trees.TreeKind;
import io.trainyard.engine.targets.ClassificationTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TreeEnsembleTrainerTest {
  private static final int INPUTS = 4;

  private final SplittableRandom random = new SplittableRandom(1);

  /** No input says anything alone. */
  @ParameterizedTest
  @CsvSource({"BOOSTED, 2", "BOOSTED, 3", "FOREST, 2", "FOREST, 3"})
  void learnsHowInputsActTogether(TreeKind kind, int classes) throws IOException {
    ToIntFunction<float[]> rule = row -> ((row[0] > 0 ? 1 : 0) + (row[1] > 0 ? 1 : 0)) % classes;

    TreeEnsemble trees = grow(kind, classes, table(600, classes, rule), false);

    for (float[] row : new float[][] {{-.5f, -.5f, 0, 0}, {-.5f, .5f, 0, 0}, {.5f, .5f, 0, 0}}) {
      float[] answer = trees.predict(row, 0);
      assertThat(answer[rule.applyAsInt(row)]).isGreaterThan(0.85f);
      assertThat(answer[0] + answer[1] + (classes == 3 ? answer[2] : 0))
          .isCloseTo(1, within(0.01f));
    }
  }

  /** Both classes are equally frequent from 0.8 on. */
  @ParameterizedTest
  @EnumSource
  void balancedTreesGiveARareClassMoreProbability(TreeKind kind) throws IOException {
    SplitData table = table(1000, 2, row -> row[0] > 0.8 && random.nextBoolean() ? 1 : 0);
    TreeEnsemble plain = grow(kind, 2, table, false);
    TreeEnsemble balanced = grow(kind, 2, table, true);
    float ofPlain = 0;
    float ofBalanced = 0;

    for (int i = 0; i < 100; i++) {
      float[] row = row();
      row[0] = 0.9f;
      ofPlain += plain.predict(row, 0)[1] / 100;
      ofBalanced += balanced.predict(row, 0)[1] / 100;
    }

    assertThat(ofPlain).isBetween(0.35f, 0.65f);
    assertThat(ofBalanced).isGreaterThan(0.75f);
  }

  /** Any worker may grow the trees of a run. */
  @ParameterizedTest
  @CsvSource({"BOOSTED, -228287296", "FOREST, 1031839284"})
  void givesTheSameBitsEverywhere(TreeKind kind, int hash) throws IOException {
    SplitData table = table(200, 3, row -> random.nextInt(row[2] > 0 ? 3 : 2));

    assertThat(Arrays.hashCode(grow(kind, 3, table, true).bytes())).isEqualTo(hash);
  }

  @ParameterizedTest
  @EnumSource
  void oneRowGivesValidTrees(TreeKind kind) throws IOException {
    TreeEnsemble trees = grow(kind, 2, table(1, 2, row -> 0), false);

    assertThat(TreeEnsemble.read(trees.bytes(), INPUTS, 2).predict(row(), 0)[0])
        .isGreaterThan(0.5f);
  }

  @Test
  void stopsBetweenTwoTrees() throws IOException {
    AtomicInteger asked = new AtomicInteger();
    TreeEnsembleTrainer grower =
        new TreeEnsembleTrainer(INPUTS, new ClassificationTarget(2, 0), 1, false);
    SplitData table = table(50, 2, row -> random.nextInt(2));

    assertThat(grower.train(TreeKind.BOOSTED, table, 1, () -> asked.incrementAndGet() >= 20))
        .isEmpty();
    assertThat(asked).hasValue(20);
  }

  private static TreeEnsemble grow(TreeKind kind, int classes, SplitData table, boolean balanced)
      throws IOException {
    TreeEnsembleTrainer grower =
        new TreeEnsembleTrainer(INPUTS, new ClassificationTarget(classes, 0), 1, balanced);
    return grower.train(kind, table, 1, () -> false).orElseThrow();
  }

  private SplitData table(int rows, int classes, ToIntFunction<float[]> rule) {
    LabelCodec labels = new LabelCodec.ClassIndex(classes);
    ByteBuffer raw = ByteBuffer.allocate(rows * (labels.bytes() + Float.BYTES * INPUTS));
    while (raw.hasRemaining()) {
      float[] row = row();
      labels.write(new double[] {rule.applyAsInt(row)}, raw);
      for (float value : row) {
        raw.putFloat(value);
      }
    }
    ChunkCodec codec =
        ChunkCodec.of(ItemShape.of(INPUTS), NumberFormat.FLOAT, TextSlots.NONE, labels);
    return new InMemorySplitData(List.of(codec.unpack(raw.array())));
  }

  private float[] row() {
    float[] row = new float[INPUTS];
    for (int i = 0; i < INPUTS; i++) {
      row[i] = (float) (2 * random.nextDouble() - 1);
    }
    return row;
  }
}
