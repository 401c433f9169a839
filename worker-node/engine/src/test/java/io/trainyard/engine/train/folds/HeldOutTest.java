package io.trainyard.engine.train.folds;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.SmallJobs;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HeldOutTest {
  @Test
  void theKeptNetworkPredictsTheValidationAndTestItems() throws IOException {
    Hyperparameters settings = new Hyperparameters(3, 32, 0.01, 1, Map.of("keep", "best"));
    TrainingOutcome.Finished finished =
        (TrainingOutcome.Finished)
            new Trainer(System::nanoTime)
                .train(
                    SmallJobs.of(300, settings),
                    new TrainingListener() {},
                    () -> false,
                    SteeringSource.none());

    assertThat(accuracy(finished, Split.TEST)).isEqualTo(finished.test().score().value());
    assertThat(accuracy(finished, Split.VALIDATION))
        .isEqualTo(finished.best().orElseThrow().score().value());
  }

  @Test
  void manyPredictionsAreSampledEvenly() {
    HeldOutSample sample = HeldOutSample.of(40_000, 2);

    assertThat(LongStream.range(0, 40_000).filter(sample::contains).count())
        .isBetween(19_990L, 20_010L);
    assertThat(LongStream.range(0, 1_000).filter(half -> sample.contains(2 * half)).count())
        .isBetween(490L, 510L);
    assertThat(HeldOutSample.of(10_000, 1_000).fraction()).isEqualTo(0.2);
  }

  private static double accuracy(TrainingOutcome.Finished finished, Split split) {
    List<HeldOutPrediction> predictions =
        finished.heldOut().stream().filter(prediction -> prediction.split() == split).toList();
    assertThat(predictions)
        .extracting(HeldOutPrediction::index)
        .isEqualTo(LongStream.range(0, 200).boxed().toList());
    return predictions.stream().filter(HeldOutTest::isRight).count() / 200.0;
  }

  private static boolean isRight(HeldOutPrediction item) {
    return IntStream.range(0, 3)
        .allMatch(i -> item.outputs()[i] <= item.outputs()[(int) item.label()[0]]);
  }
}
