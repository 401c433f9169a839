package io.trainyard.node.helper.adaptive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.data.item.parts.PartSpan;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.adaptive.AdaptiveHelpers;
import io.trainyard.engine.train.adaptive.LocalTask;
import io.trainyard.engine.train.adaptive.Pace;
import io.trainyard.engine.train.merging.QuantizedDelta;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.node.helper.ledger.HelperReleaseReason;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultCheckTest {
  /** Parameters with the norm 48. */
  private static final FloatArray SHARED = filled(6);

  private final ResultCheck check = new ResultCheck(1.1);

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "as the owner's,                 2,     0.5,   2,   0.5,   512,",
    "a hard item near a loss of 0,   0.001, 1e-6,  8,   0.02,  512,",
    "first steps at a high rate,     40,    2,     90,  2,     512,",
    "a small and noisy task,         1,     0.02,  4,   0.6,   50,",
    "a large task with that loss,    1,     0.02,  4,   0.6,   512, HIGH_LOSS",
    "a small task that diverged,     1,     0.02,  4,   9,     50,  HIGH_LOSS",
    "a jump beyond the parameters,   2,     0.5,   60,  0.5,   512, LARGE_CHANGE",
    "a jump by about their norm,     2,     0.5,   46,  0.5,   512, LARGE_CHANGE",
    "a loss that is no number,       2,     0.5,   2,   NaN,   512, NOT_FINITE",
    "a change that is no number,     2,     0.5,   NaN, 0.5,   512, NOT_FINITE"
  })
  void onlyUnhealthyResultsAreRejected(
      String name,
      double ownDistance,
      double ownLoss,
      float distance,
      double loss,
      int items,
      @Nullable HelperReleaseReason rejection) {
    addOwn(ownLoss, ownDistance);

    assertThat(reason(items, delta(distance), loss)).isEqualTo(rejection);
  }

  @Test
  void aResultBeforeTheOwnersFirstIsComparedWithGuessing() {
    assertThat(reason(512, delta(2), 1.5)).isNull();
    assertThat(reason(512, delta(2), 50)).isEqualTo(HelperReleaseReason.HIGH_LOSS);
  }

  @Test
  void onlyTheOwnersRecentResultsCount() {
    addOwn(5, 1);
    addOwn(0.1, 1);
    assertThat(reason(512, delta(1), 5)).isNull();

    IntStream.range(0, 100).forEach(task -> addOwn(0.1, 1));

    assertThat(reason(512, delta(1), 5)).isEqualTo(HelperReleaseReason.HIGH_LOSS);
  }

  @Test
  void aResultWithoutItsDeltaOrWithOtherStepsIsIncomplete() {
    assertThat(reason(512, new QuantizedDelta(new byte[0]), 1))
        .isEqualTo(HelperReleaseReason.INCOMPLETE);
    assertThat(reason(512, delta(1), 1, 1)).isEqualTo(HelperReleaseReason.INCOMPLETE);
  }

  @ParameterizedTest
  @CsvSource({"512, 0, 1", "512, 5, 1", "512, 24, 0.25", "128, 11, 1", "128, 24, 0.5"})
  void aGradientFarLargerThanTheOwnersIsClipped(int items, float normOfOneItem, double weight) {
    check.expectGradients();
    addOwn(1, 2);

    assertThat(check.weightOf(delta(items * normOfOneItem), items)).isCloseTo(weight, within(0.01));
  }

  private void addOwn(double loss, double distance) {
    check.addOwn(new AdaptiveHelpers.OwnResult(new Pace.Report(512, 1, 0), loss, distance));
  }

  private @Nullable HelperReleaseReason reason(int items, QuantizedDelta delta, double... losses) {
    LocalTask task = new LocalTask(List.of(new PartSpan(0, 0, items)), 0, List.of(0.1));
    return check.rejectionReason(task, ShardMetrics.ofLosses(losses), delta, SHARED).orElse(null);
  }

  private static QuantizedDelta delta(float norm) {
    return QuantizedDelta.between(filled(0), filled(norm / 8), 2);
  }

  private static FloatArray filled(float value) {
    float[] values = new float[64];
    Arrays.fill(values, value);
    return FloatArray.of(values);
  }
}
