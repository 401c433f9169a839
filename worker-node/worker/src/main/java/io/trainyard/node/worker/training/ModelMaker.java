package io.trainyard.node.worker.training;

import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome.Finished;
import io.trainyard.node.helper.adaptive.HelperPredictions;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** Builds the model of an attempt from its finished training. Only the training thread uses it. */
interface ModelMaker {
  /** Returns what helpers should predict after the last epoch. */
  HelperPredictions.Wanted wantedPredictions() throws IOException;

  /** Does work that needs no helper, while the helpers compute their predictions. */
  default void beforeTest(HelperPredictions helperPredictions) {}

  /** Builds the model, which the caller must release. */
  ModelSaver.Candidate make(Finished finished, KnownPredictions helperPredictions)
      throws IOException;

  /** Uses the trained networks and trees as they are. */
  record Plain(ModelProvenance submitted, TrainingJob job) implements ModelMaker {
    @Override
    public HelperPredictions.Wanted wantedPredictions() throws IOException {
      return HelperPredictions.Wanted.of(job);
    }

    @Override
    public ModelSaver.Candidate make(Finished finished, KnownPredictions helperPredictions) {
      return new ModelSaver.Candidate(
          new TrainedModel(finished.networks(), ModelSaver.provenance(submitted, finished))
              .withTrees(finished.trees()),
          job,
          finished,
          helperPredictions,
          0,
          UnaryOperator.identity());
    }
  }
}
