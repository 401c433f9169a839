package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.train.parallel.BatchMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LossCurveTest implements TrainingListener {
  private final List<IterationReport> points = new ArrayList<>();
  private final List<EpochReport> epochs = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anyNumberOfWorkersHasTheSamePointsAndLosesNoIteration(int workers) throws IOException {
    train(500 * 4 + 1, workers, () -> false);

    assertThat(points)
        .extracting(IterationReport::iteration)
        .isEqualTo(LongStream.rangeClosed(1, 50).map(i -> i == 50 ? 501 : 10 * i).boxed().toList());
    double sum =
        points.stream().mapToDouble(p -> p.loss() * (p.iteration() == 501 ? 41 : 40)).sum();
    assertThat(sum / 2001).isCloseTo(epochs.get(0).trainLoss(), within(1e-9));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aFewIterationsHaveACurveWithoutAPointForTheLastItem(int workers) throws IOException {
    train(4 * 4 + 1, workers, () -> false);

    assertThat(points).extracting(IterationReport::iteration).containsExactly(1L, 2L, 3L, 5L);
  }

  @Test
  void aStoppedTrainingReportsItsLastIterations() throws IOException {
    int[] asked = {0};

    train(500 * 4, 1, () -> points.size() == 1 && ++asked[0] > 3);

    assertThat(points).extracting(IterationReport::iteration).containsExactly(10L, 13L);
  }

  @Test
  void thePointsOfARoundHaveItsSpeedAndTheirOwnMeansAndTimes() {
    assertThat(pointsOfRound(30, 3, 1_000))
        .containsExactly(
            new LossCurve.Point(1, ScoreMetric.ACCURACY.of(0.75), 40, Duration.ofSeconds(2)),
            new LossCurve.Point(1, ScoreMetric.ACCURACY.of(0.75), 40, Duration.ofSeconds(1)),
            new LossCurve.Point(1, ScoreMetric.ACCURACY.of(0.75), 40, Duration.ZERO));
  }

  @Test
  void aLongAndFastTrainingHasTwentyPointsForEachSecond() {
    assertThat(pointsOfRound(10_000, 1.01, 10_000_000)).hasSize(20);
  }

  private static List<LossCurve.Point> pointsOfRound(int iterations, double seconds, long total) {
    LossCurve curve = new LossCurve(total * 4, 4);
    BatchMetrics batch = new BatchMetrics(4, 1, null);
    curve.roundEnded(Collections.nCopies(iterations, batch), seconds);
    List<LossCurve.Point> taken = new ArrayList<>();
    for (int i = 1; i <= iterations; i++) {
      curve.add(new BatchMetrics(4, 1, ScoreMetric.ACCURACY.of(i % 2 == 0 ? 1 : 0.5)));
      if (curve.isDue(i, total, false)) {
        LossCurve.Point point = curve.takePoint();
        taken.add(
            new LossCurve.Point(
                point.loss(), point.score(), Math.rint(point.itemsPerSecond()), point.age()));
      }
    }
    return taken;
  }

  private void train(int items, int workers, StopSignal stop) throws IOException {
    TrainingJob job =
        SmallJobs.of(items, new Hyperparameters(1, 4, 0.001, 5, Map.of("units", List.of(8))));
    new Trainer(System::nanoTime)
        .train(job, this, stop, SteeringSource.none(), SmallJobs.absentHelpers(job, workers))
        .release();
  }

  @Override
  public void iterationReported(IterationReport report) {
    points.add(report);
  }

  @Override
  public void epochDone(EpochReport report) {
    epochs.add(report);
  }
}
