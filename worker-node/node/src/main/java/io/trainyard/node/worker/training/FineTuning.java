package io.trainyard.node.worker.training;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.FineTuningRecipe;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.Split;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.assessment.FineTuningFindings;
import io.trainyard.engine.calibration.ModelCalibrator;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.train.StopSignal;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingOutcome.Finished;
import io.trainyard.node.choice.FoldChoice;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What an attempt that fine-tunes does before and after its training loop. For the training thread.
 *
 * @param frozen the run's job on the embeddings of the frozen encoder
 */
record FineTuning(
    ModelProvenance submitted,
    DatasetManifest manifest,
    TrainingJob frozen,
    TuningData data,
    RunReporter reporter,
    TrainingControl control) {
  /**
   * The assessment sees a tenth of the training items, but at least so many. Each costs a pass
   * through the encoder.
   */
  private static final int FEWEST_ASSESSED = 200;

  private static final int ASSESSED_OF_A_CLASS = 15;

  /**
   * A random head would first distort the encoder (Kumar et al., 2022), so a new run starts with a
   * trained one.
   */
  TrainingJob job(UnaryOperator<TrainingJob> resume) throws IOException {
    TrainingJob job =
        resume.apply(
            frozen
                .anew(frozen.hyperparameters(), data::positions)
                .withNetworks(Network.behind(data.encoder())));
    if (job.resumeFrom().isPresent()) {
      return job;
    }
    reporter.info("trains the head on the frozen encoder, and then both together");
    Finished head = trainFrozen(1, control::step);
    FloatArray start =
        data.encoder().initialParameters(head.network().parameters(), job.hyperparameters().seed());
    head.release();
    return job.continuingFrom(new NetworkState(start, FloatArray.zeros(0), 0, 0))
        .withRecordedSteering(job.recordedSteering());
  }

  /**
   * Trains the model that a run without fine-tuning would give, and returns the better one, which
   * the caller releases.
   */
  ModelSaver.Candidate better(Finished tuned) throws IOException {
    reporter.info("compares the model with that of the frozen encoder");
    Runnable step = () -> ModelAssessor.step(control);
    Finished baseline =
        trainFrozen(
            frozen.training() instanceof InMemorySplitData
                ? FoldChoice.usual(manifest, frozen.layout())
                : 1,
            step);
    Finding verdict =
        FineTuningFindings.compare(frozen, submitted.labels(), baseline.heldOut(), tuned.heldOut());
    UnaryOperator<Assessment> withVerdict =
        assessment -> FineTuningFindings.addTo(assessment, verdict);
    if (verdict.rejectsFineTuning()) {
      return new ModelSaver.Candidate(
          new TrainedModel(baseline.networks(), ModelSaver.provenance(submitted, baseline)),
          frozen.anew(baseline.hyperparameters(), frozen::split),
          tuned.withModelOf(baseline),
          withVerdict);
    }
    baseline.release();
    TrainingJob embedded = embedded(tuned, step);
    TrainedModel model =
        TrainedModel.ofParameters(
            ModelSaver.provenance(submitted, tuned), tuned.network().copyParameters());
    return new ModelSaver.Candidate(
        ModelCalibrator.addRanges(model, frozen, step), embedded, tuned, withVerdict);
  }

  private TrainingJob embedded(Finished tuned, Runnable step) {
    int learned =
        (int)
            Math.max(
                frozen.training().items() / 10,
                Math.max(FEWEST_ASSESSED, ASSESSED_OF_A_CLASS * submitted.classes()));
    data.encoder().setParameters(tuned.network().parameters());
    return frozen.anew(
        frozen.hyperparameters(),
        split ->
            data.embeddings(split, split == Split.TRAINING ? learned : Integer.MAX_VALUE, step));
  }

  private Finished trainFrozen(long folds, Runnable step) throws IOException {
    Hyperparameters settings =
        FineTuningRecipe.frozen(
            frozen.hyperparameters(), frozen.training().items(), submitted.classes());
    TrainingJob job =
        frozen.anew(
            folds > 1 ? settings.with(HyperparameterCatalog.FOLDS, folds) : settings,
            frozen::split);
    StopSignal throwing =
        () -> {
          step.run();
          return false;
        };
    TrainingOutcome outcome =
        new Trainer(System::nanoTime).train(job, new TrainingListener() {}, throwing, List::of);
    if (outcome instanceof Finished finished) {
      return finished;
    }
    outcome.release();
    throw new TrainyardException(
        ErrorCode.INVALID_HYPERPARAMETER,
        "The head diverges even with the frozen encoder. Try it with the default units.");
  }
}
