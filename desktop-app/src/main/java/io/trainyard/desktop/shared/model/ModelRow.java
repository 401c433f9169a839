package io.trainyard.desktop.shared.model;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.internal.facts.TrainingSentences;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A model that can predict: a finished one, or the newest checkpoint of an active run.
 *
 * @param name the name of the run, or a name made from model type and id
 * @param encoder the name of its pretrained encoder; null if it has none
 * @param modelId the id of the model file; null during training
 * @param score on the test split; null during training
 * @param estimate null during training
 * @param checkpointIteration iteration of the newest checkpoint; 0 for a finished model
 * @param epoch the current epoch; the last one of a finished model
 */
record ModelRow(
    String runId,
    String name,
    ModelType kind,
    @Nullable String encoder,
    boolean adapters,
    boolean trees,
    LabelKind label,
    @Nullable String modelId,
    @Nullable Score score,
    @Nullable Estimate estimate,
    long checkpointIteration,
    int epoch,
    int epochs,
    List<String> labels) {
  ModelRow {
    labels = List.copyOf(labels);
  }

  boolean inTraining() {
    return modelId == null;
  }

  boolean isForecast() {
    return EstimateTexts.isForecast(estimate);
  }

  /** The model type and its encoder or trees. */
  String kindText(Translations texts) {
    return texts.modelNames().of(label, kind, encoder, adapters, trees);
  }

  /** The model of a run, or its newest checkpoint; empty if it has neither. */
  static Optional<ModelRow> of(RunView run) {
    RunResult result = run.result();
    if (result == null) {
      return Optional.ofNullable(run.checkpoint()).map(saved -> inTraining(run, saved));
    }
    return Optional.of(
        new ModelRow(
            run.runId(),
            RunTexts.name(run),
            run.training().model(),
            ModelNames.encoderOf(run.training().hyperparameters()),
            run.training().hasAdapters(),
            run.training().hasTrees(),
            LabelType.kindOf(run.scoreMetric()),
            result.modelId(),
            result.testScore(),
            result.estimate(),
            0,
            result.epochs(),
            result.epochs(),
            List.of()));
  }

  static ModelRow finished(ModelView model) {
    return new ModelRow(
        model.runId(),
        RunTexts.name(model.runName(), model.dataset(), RunNames.kind(model), model.runId()),
        model.model(),
        ModelNames.encoderOf(model.hyperparameters()),
        model.hyperparameters().fineTunes(),
        model.hyperparameters().trees(),
        LabelType.kindOf(model.testScore().metric()),
        model.id(),
        model.testScore(),
        model.estimate(),
        0,
        model.epochs(),
        model.epochs(),
        model.labels());
  }

  private static ModelRow inTraining(RunView run, Checkpoint checkpoint) {
    RunProgress progress = run.progress();
    return new ModelRow(
        run.runId(),
        RunTexts.name(run),
        run.training().model(),
        ModelNames.encoderOf(run.training().hyperparameters()),
        run.training().hasAdapters(),
        false, // Checkpoints have only the network.
        LabelType.kindOf(run.scoreMetric()),
        null,
        null,
        null,
        checkpoint.iteration(),
        progress == null ? checkpoint.epoch() : progress.epoch(),
        progress == null ? TrainingSentences.plannedEpochs(run) : progress.epochs(),
        List.of());
  }
}
