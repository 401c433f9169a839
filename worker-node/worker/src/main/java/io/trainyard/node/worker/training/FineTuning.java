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
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.train.StopSignal;
import io.trainyard.engine.train.Stopwatch;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingOutcome.Finished;
import io.trainyard.engine.tuning.FinalItems;
import io.trainyard.engine.tuning.TunableEncoder;
import io.trainyard.node.choice.FoldChoice;
import io.trainyard.node.helper.adaptive.HelperPredictions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The work before and after the training loop of an attempt that fine-tunes an encoder. Before, it
 * trains the head on the frozen encoder. After, it trains a baseline with the frozen encoder, and
 * keeps the better model. Only the training thread uses it.
 */
final class FineTuning implements ModelMaker, AutoCloseable {
  private final ModelProvenance submitted;
  private final DatasetManifest manifest;
  private final TrainingJob frozenJob;

  /**
   * This is false for a continued run that keeps its best epoch. Its network then validates at
   * least as well as one that has already beaten the baseline.
   */
  private final boolean mayKeepFrozen;

  private final FineTuningData data;
  private final FinalItems finalItems;
  private final RunReporter reporter;
  private final TrainingControl control;
  private final Stopwatch comparisonTime = new Stopwatch(System::nanoTime, 0);

  /** The model that the run would give without fine-tuning. */
  private @Nullable Finished baseline;

  private Optional<Finding> cutTexts = Optional.empty();

  /**
   * @param frozenJob the run's job, on the embeddings of the frozen encoder
   * @param continuesModel whether it continues a model that has beaten the frozen encoder
   */
  FineTuning(
      ModelProvenance submitted,
      DatasetManifest manifest,
      TrainingJob frozenJob,
      boolean continuesModel,
      FineTuningData data,
      RunReporter reporter,
      TrainingControl control) {
    this.submitted = submitted;
    this.manifest = manifest;
    this.frozenJob = frozenJob;
    this.mayKeepFrozen = !(continuesModel && frozenJob.keepsBest());
    this.data = data;
    this.finalItems = data.finalItems(submitted);
    this.reporter = reporter;
    this.control = control;
  }

  /** Reports in the log, and later in the result, how many texts are too long for the encoder. */
  void noteCutTexts(WeightsSource weights) throws IOException {
    cutTexts = data.cutTexts(submitted, weights, control::step);
    cutTexts.ifPresent(finding -> reporter.info(finding.text()));
  }

  /**
   * Creates the fine-tuning job. A random head would first distort the encoder (Kumar et al.,
   * 2022), so a new run starts with a head that was trained on the frozen encoder.
   */
  TrainingJob job(UnaryOperator<TrainingJob> resume) throws IOException {
    TrainingJob job =
        resume.apply(
            frozenJob
                .fromScratch(frozenJob.hyperparameters(), data::positions)
                .withNetworks(Network.fineTuning(data.encoder())));
    if (job.resumeFrom().isPresent()) {
      return job;
    }
    reporter.info("trains the head on the frozen encoder, and then both together");
    Hyperparameters headSettings =
        FineTuningRecipe.firstHead(frozenSettings(), frozenJob.training().items());
    Finished head = trainFrozen(headSettings, control::step);
    FloatArray start =
        data.encoder().initialParameters(head.network().parameters(), job.hyperparameters().seed());
    head.release();
    return job.continuingFrom(new NetworkState(start, FloatArray.zeros(0), 0, 0))
        .withRecordedSteering(job.recordedSteering());
  }

  @Override
  public HelperPredictions.Wanted wantedPredictions() {
    return new HelperPredictions.Wanted(
        epochs -> finalItems.size(),
        0,
        null,
        data.encoder().outputRowSize(),
        TunableEncoder.ITEMS_AT_ONCE);
  }

  @Override
  public void beforeTest(HelperPredictions helperPredictions) {
    finalItems.takeFrom(index -> helperPredictions.of(index, 1).map(rows -> rows.get(0)));
    reporter.info("trains the model with the frozen encoder, to compare both");
    long folds =
        frozenJob.training() instanceof InMemorySplitData
            ? FoldChoice.usual(manifest, frozenJob.layout())
            : 1;
    comparisonTime.start();
    try {
      baseline =
          trainFrozen(
              folds > 1
                  ? frozenSettings().with(HyperparameterCatalog.FOLDS, folds)
                  : frozenSettings(),
              () -> {
                control.step();
                helperPredictions.readIfDue();
              });
    } catch (TrainingStoppedException e) {
      // The test notices the stop, too, and leaves a state that can be saved.
      reporter.info("stops before the comparison");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    comparisonTime.stop();
  }

  /** Returns the fine-tuned model or the baseline, whichever is better. */
  @Override
  public ModelSaver.Candidate make(Finished tuned, KnownPredictions helperPredictions)
      throws IOException {
    Finished frozenResult =
        Optional.ofNullable(baseline).orElseThrow(TrainingStoppedException::new);
    comparisonTime.start();
    Finding verdict =
        FineTuningFindings.compare(
            frozenJob, submitted.labels(), frozenResult.heldOut(), tuned.heldOut());
    baseline = null;
    if (verdict.rejectsFineTuning() && mayKeepFrozen) {
      return candidate(
          new TrainedModel(frozenResult.networks(), ModelSaver.provenance(submitted, frozenResult)),
          frozenJob.fromScratch(frozenResult.hyperparameters(), frozenJob::split),
          tuned.withModelOf(frozenResult),
          verdict);
    }
    frozenResult.release();
    Runnable step = control::stepWhileSaving;
    TrainingJob embedded = embedded(tuned, step);
    TrainedModel model =
        TrainedModel.ofParameters(
            ModelSaver.provenance(submitted, tuned), tuned.network().copyParameters());
    return candidate(
        ModelCalibrator.addColumnRanges(model, frozenJob, step), embedded, tuned, verdict);
  }

  private ModelSaver.Candidate candidate(
      TrainedModel model, TrainingJob job, Finished finished, Finding verdict) {
    boolean overruled = verdict.rejectsFineTuning() && !mayKeepFrozen;
    return new ModelSaver.Candidate(
        model,
        job,
        finished,
        KnownPredictions.NONE,
        comparisonTime.seconds(),
        assessment -> {
          Assessment noted =
              cutTexts.map(cut -> FineTuningFindings.addTo(assessment, cut)).orElse(assessment);
          return overruled ? noted : FineTuningFindings.addTo(noted, verdict);
        });
  }

  private TrainingJob embedded(Finished tuned, Runnable step) {
    data.encoder().setParameters(tuned.network().parameters());
    return frozenJob.fromScratch(
        frozenJob.hyperparameters(),
        split ->
            data.embeddings(
                split, split == Split.TRAINING ? finalItems.assessed() : Integer.MAX_VALUE, step));
  }

  private Hyperparameters frozenSettings() {
    return FineTuningRecipe.frozen(
        frozenJob.hyperparameters(), frozenJob.training().items(), submitted.classes());
  }

  private Finished trainFrozen(Hyperparameters settings, Runnable step) throws IOException {
    TrainingJob job = frozenJob.fromScratch(settings, frozenJob::split);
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

  @Override
  public void close() {
    if (baseline != null) {
      baseline.release();
    }
  }
}
