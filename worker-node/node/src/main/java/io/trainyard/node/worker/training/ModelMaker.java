package io.trainyard.node.worker.training;

import io.trainyard.engine.assessment.TrainingPredictions;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome.Finished;
import io.trainyard.node.helper.HelperPredictions;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** Turns the end of an attempt's training into its model. For the training thread. */
interface ModelMaker {
  /** What helpers can answer after the last epoch. */
  HelperPredictions.Wanted wantedPredictions();

  /** Work that needs no helper belongs here, because they have just begun to answer. */
  default void beforeTest(HelperPredictions helperPredictions) {}

  /** The caller releases the model. */
  ModelSaver.Candidate make(Finished finished, TrainingPredictions helperPredictions)
      throws IOException;

  /** The model is what the job has trained. */
  record Plain(ModelProvenance submitted, TrainingJob job) implements ModelMaker {
    @Override
    public HelperPredictions.Wanted wantedPredictions() {
      return HelperPredictions.Wanted.of(job);
    }

    @Override
    public ModelSaver.Candidate make(Finished finished, TrainingPredictions helperPredictions) {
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
