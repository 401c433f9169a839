package io.trainyard.node.worker.training;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.Score;
import io.trainyard.engine.assessment.Assessor;
import io.trainyard.engine.assessment.DataChanges;
import io.trainyard.engine.assessment.DatasetLabels;
import io.trainyard.engine.assessment.FinishedTraining;
import io.trainyard.engine.assessment.StoredPredictions;
import io.trainyard.engine.calibration.ModelCalibrator;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.encoder.Chronos;
import io.trainyard.engine.encoder.ChronosTokens;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.kind.InferenceModel;
import io.trainyard.engine.kind.WholeTablePredictor;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.embedding.BackgroundEncoder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calibrates and assesses the model of an attempt before it is stored. Only the training thread
 * uses it.
 */
record ModelAssessor(
    Diagnosis diagnosis,
    WeightsSource weights,
    DataChanges changes,
    KnownPredictions helperPredictions,
    DatasetLabels labels) {

  private static final Logger LOG = LoggerFactory.getLogger(ModelAssessor.class);

  /**
   * A model that is ready to be stored.
   *
   * @param testErrors is null except for regression
   */
  record Assessed(
      TrainedModel model,
      Optional<Assessment> assessment,
      Optional<StoredPredictions> answers,
      Score testScore,
      @Nullable NumberErrors testErrors) {}

  Assessed assess(
      TrainedModel model, TrainingJob job, TrainingOutcome.Finished finished, Runnable keepAlive)
      throws IOException {
    Optional<WholeTablePredictor> wholeTables = model.provenance().kind().wholeTablePredictor();
    if (wholeTables.isPresent()) {
      try (RunForecaster pretrained = new RunForecaster(weights, keepAlive)) {
        InferenceModel inUse =
            new InferenceModel(
                model.provenance().hyperparameters(), model::predict, pretrained::forecast);
        WholeTablePredictor.Assessed judged = wholeTables.get().assess(inUse, keepAlive);
        return new Assessed(
            model.with(model.provenance().withPreparation(judged.preparation())),
            Optional.of(judged.assessment()),
            Optional.empty(),
            finished.test().score(),
            judged.errors());
      }
    }
    TrainedModel calibrated = calibrate(model, job, finished.heldOut(), keepAlive);
    Optional<Assessor.Result> result =
        assessHeldOut(calibrated, job, finished.heldOut(), keepAlive);
    EvaluationResult test =
        job.layout()
            .target()
            .calibratedTestResult(
                finished.test(), finished.heldOut(), calibrated.provenance().calibration());
    return new Assessed(
        calibrated,
        result.map(Assessor.Result::assessment),
        result.map(Assessor.Result::predictions),
        test.score(),
        test.errors());
  }

  /**
   * Calibrates the probabilities and fits the novelty detector. If that fails, the model is
   * returned unchanged.
   */
  static TrainedModel calibrate(
      TrainedModel model, TrainingJob job, List<HeldOutPrediction> heldOut, Runnable keepAlive) {
    try {
      return ModelCalibrator.calibrate(model, job, heldOut, keepAlive);
    } catch (TrainingStoppedException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      LOG.warn("the model is stored without its safeguards", e);
      return model;
    }
  }

  /**
   * Returns empty if the assessment fails, so that a model that took hours to train is still
   * stored.
   */
  private Optional<Assessor.Result> assessHeldOut(
      TrainedModel model, TrainingJob job, List<HeldOutPrediction> heldOut, Runnable keepAlive) {
    try {
      return Assessor.assess(
          new FinishedTraining(model, job, heldOut, helperPredictions, labels, keepAlive),
          diagnosis,
          changes);
    } catch (TrainingStoppedException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      LOG.warn("the model is stored without an assessment", e);
      return Optional.empty();
    }
  }

  /**
   * Adds the assessment to the model file, without its findings, which depend on the epochs that
   * this attempt has seen.
   */
  static TrainedModel attach(TrainedModel model, Assessment assessment) {
    return model.withAssessment(Json.bytes(assessment.withFindings(List.of())));
  }

  /** The pretrained forecaster of one run, which is loaded at its first use. */
  private static final class RunForecaster implements AutoCloseable {
    private final WeightsSource weights;
    private final Runnable keepAlive;
    private @Nullable BackgroundEncoder<Chronos> loading;

    /**
     * @param keepAlive is called while the forecaster loads, and may throw to stop the wait
     */
    RunForecaster(WeightsSource weights, Runnable keepAlive) {
      this.weights = weights;
      this.keepAlive = keepAlive;
    }

    List<double[]> forecast(Encoder encoder, List<ChronosTokens> groups) {
      if (loading == null) {
        loading = BackgroundEncoder.load(() -> Chronos.open(encoder, weights), Chronos::close);
      }
      return loading.await(keepAlive).forecast(groups);
    }

    @Override
    public void close() {
      if (loading != null) {
        loading.close();
      }
    }
  }
}
