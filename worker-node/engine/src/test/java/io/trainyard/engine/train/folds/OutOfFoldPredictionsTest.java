package io.trainyard.engine.train.folds;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.BestEpoch;
import io.trainyard.engine.train.SmallJobs;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingProgress;
import io.trainyard.engine.train.TrainingSnapshot;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutOfFoldPredictionsTest {
  @Test
  void eachHalfKeepsThePredictionsOfTheEpochThatWasBestForTheOther() {
    TrainingJob job = SmallJobs.of(41, new Hyperparameters(6, 32, 0.05, 1, Map.of("folds", 3)));
    Fold fold = Fold.allOf(job).get(0);
    OutOfFoldPredictions answers =
        new OutOfFoldPredictions(fold, job.layout().target(), true, null);
    Batch all = new Batch(fold.sample().size(), new int[0]);
    fold.sample().forEach(item -> all.add(new float[0]));

    for (int epoch = 1; epoch <= 2; epoch++) {
      float[] values = new float[3 * all.items()];
      for (Fold.Item item : fold.sample()) {
        boolean right = item.half() == epoch - 1;
        values[3 * item.position() + ((int) item.label()[0] + (right ? 0 : 1)) % 3] = 1;
      }
      answers.add(0, all, values);
      answers.epochDone(epoch);
    }

    FoldState state =
        answers.stateOf(
            TrainingSnapshot.of(FoldState.EMPTY, FoldState.EMPTY, TrainingProgress.NONE), null);
    assertThat(state.progress().halves()).extracting(BestEpoch::epoch).containsExactly(1, 2);
    List<HeldOutPrediction> kept = fold.heldOut(state.predictions().toArray(), 3, item -> true);
    assertThat(job.layout().target().evaluate(kept).score().value()).isZero();
  }
}
