package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.Caveat;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome.Finished;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verdicts on test items that were learned, and on rows in order of time. */
class HonestVerdictTest {
  private static final KnownLeaks COPIES = new KnownLeaks(Caveat.LEARNED_ITEMS, null);

  /** No test items at all mean that the leak cannot be avoided. */
  @ParameterizedTest
  @CsvSource({"1,100,40,60", "1,100,100,0", "1,400,400,400", "3,100,100,500", "3,100,0,0"})
  void onlyItemsThatWereNotLearnedAreCounted(int folds, int heldOut, int copied, long counted)
      throws IOException {
    int firstTest = 400 + heldOut;
    int[] groups =
        IntStream.range(0, firstTest + heldOut)
            .map(item -> item >= firstTest && item < firstTest + copied ? item - firstTest : item)
            .toArray();
    TrainingJob job =
        SampleTraining.table(4, 2, SampleTraining.clusters(2, 1))
            .sizes(400, heldOut)
            .learning(1, 0.01)
            .with(Map.of("folds", (long) folds))
            .job()
            .withGroups(ItemGroups.of(groups, 400, heldOut, false));
    Finished finished =
        (Finished)
            new Trainer(System::nanoTime)
                .train(job, new TrainingListener() {}, () -> false, SteeringSource.none());

    Optional<Finished> honest = COPIES.withoutLearnedItems(job, finished);

    assertThat(honest.map(found -> found.test().items()).orElse(0L)).isEqualTo(counted);
    assertThat(COPIES.caveat(honest.isPresent()))
        .isEqualTo(counted == 0 ? Caveat.LEARNED_ITEMS : Caveat.LEARNED_NOT_COUNTED);
    assertThat(KnownLeaks.NONE.withoutLearnedItems(job, finished)).isEmpty();
    finished.release();
  }

  /** A noise of 50 is 0.5 on the scale of the outputs, and nine in ten values are within 0.82. */
  @Test
  void theRangeOfASplitByTimeIsThatOfTheLatestRows() throws IOException {
    try (AssessedTraining run = byTime(row -> row < 800 ? 5 : 50)) {
      assertThat(run.training().provenance().calibration().margin()).isBetween(0.72, 0.95);
      assertThat(run.estimate().value()).isBetween(35.0, 46.0);
      assertThat(run.estimate().holds()).isTrue();
    }
  }

  @Test
  void aVerdictWhoseErrorsGrowWithTimeDoesNotHold() throws IOException {
    try (AssessedTraining run = byTime(row -> Math.max(5, (row - 800) / 4.0))) {
      assertThat(run.estimate().sentence())
          .startsWith("This verdict does not hold for later rows, because the errors grow");
    }
  }

  private static AssessedTraining byTime(IntToDoubleFunction noiseOfRow) throws IOException {
    AtomicInteger row = new AtomicInteger();
    ItemGroups moments = ItemGroups.of(IntStream.range(0, 1200).toArray(), 400, 400, true);
    return SampleTraining.table(
            2,
            1,
            (x, random) ->
                500
                    + 80 * x[0]
                    + noiseOfRow.applyAsDouble(row.getAndIncrement()) * random.nextGaussian())
        .learning(8, 0.01)
        .with(Map.of("folds", 3L))
        .train(job -> job.withGroups(moments));
  }
}
