package io.trainyard.engine.train.folds;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.train.SmallJobs;
import io.trainyard.engine.train.TrainingJob;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FoldPlanTest {
  @Test
  void aTrainingThatFitsIntoOneSegmentIsCutInHalf() {
    FoldPlan plan = plan(200);
    long epoch = plan.iterationsPerEpoch();

    assertThat(plan.end(epoch, 200)).isEqualTo(100 * epoch);
    assertThat(plan.end(100 * epoch, 200)).isEqualTo(200 * epoch);
    assertThat(plan.isShort(5, 200)).isFalse();
  }

  @Test
  void aShortTrainingStaysWholeAndWithoutHelpers() {
    FoldPlan plan = plan(20);

    assertThat(plan.end(plan.iterationsPerEpoch(), 20)).isEqualTo(20 * plan.iterationsPerEpoch());
    assertThat(plan.isShort(5, 20)).isTrue();
  }

  private static FoldPlan plan(int epochs) {
    TrainingJob job =
        SmallJobs.of(
            41, new Hyperparameters(epochs, 32, 0.05, 1, Map.of("folds", 5, "units", List.of(16))));
    return FoldPlan.of(job, Fold.allOf(job));
  }
}
