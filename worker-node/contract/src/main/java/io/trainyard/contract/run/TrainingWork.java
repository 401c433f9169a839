package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The work of a run in which Trainyard trains a model on a dataset.
 *
 * @param dataset the requested id or name
 * @param datasetId the dataset for which {@code dataset} stands, as soon as it is determined
 * @param hyperparameters the submitted hyperparameters; {@code steering} lists later changes
 * @param checkpoint the checkpoint from which the next attempt would continue
 * @param steering requested changes of hyperparameters in the order of the requests; the newest
 *     100, or the newest three in a list of runs
 * @param progress progress of the current attempt; null if no worker owns the run
 * @param workers how many workers train the run together now, or trained it at the end; null if it
 *     does not train, or ended without a result
 * @param workerLimit why that is only one although more were requested, else null
 * @param choice why the master has chosen the model type; null if the request named it
 * @param predict the kind of label; null for classes, and if the dataset was not yet stored
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonDeserialize // Without this, it would inherit the reader of RunWork.
public record TrainingWork(
    ModelType model,
    String dataset,
    @Nullable String datasetId,
    Hyperparameters hyperparameters,
    @Nullable Checkpoint checkpoint,
    List<Steering> steering,
    @Nullable RunProgress progress,
    @Nullable RunResult result,
    @Nullable Integer workers,
    @Nullable CodedReason workerLimit,
    @Nullable ModelChoice choice,
    @Nullable LabelKind predict)
    implements RunWork {
  /** A table asks each of thousands of runs for a setting, so the catalogue is not searched. */
  private static final Map<String, HyperparameterDefinition<?>> SETTINGS =
      HyperparameterCatalog.all().stream()
          .collect(Collectors.toUnmodifiableMap(HyperparameterDefinition::key, known -> known));

  public TrainingWork {
    steering = List.copyOf(steering);
  }

  /** A training with these settings that has not reported anything. */
  public static TrainingWork of(ModelType model, String dataset, Hyperparameters settings) {
    return new TrainingWork(
        model, dataset, null, settings, null, List.of(), null, null, null, null, null, null);
  }

  @Override
  public String modelName() {
    return model.name();
  }

  @Override
  public String subject() {
    return dataset;
  }

  @Override
  public String kindInName() {
    return RunNames.kind(model, encoder().isPresent(), labelKind());
  }

  @Override
  public Optional<Encoder> encoder() {
    return Encoder.of(hyperparameters);
  }

  @Override
  public List<String> settingNames() {
    return HyperparameterCatalog.all().stream()
        .filter(this::applies)
        .map(HyperparameterDefinition::key)
        .toList();
  }

  @Override
  public @Nullable Object setting(String name) {
    return Optional.ofNullable(SETTINGS.get(name))
        .filter(this::applies)
        .map(known -> hyperparameters.get(known, model))
        .orElse(null);
  }

  private boolean applies(HyperparameterDefinition<?> setting) {
    return LayerSettings.applies(setting, model, hyperparameters);
  }

  /** The id of the dataset if it is determined, or else what was requested. */
  public String datasetReference() {
    return datasetId == null ? dataset : datasetId;
  }

  public LabelKind labelKind() {
    return LabelKind.orClasses(predict);
  }

  @Override
  public ScoreMetric scoreMetric() {
    if (result != null && result.testScore().metric() == ScoreMetric.F1) {
      return ScoreMetric.F1;
    }
    ScoreMetric metric = ScoreMetric.forLabel(labelKind());

    // A run may have been submitted before its dataset, and so without its label.
    boolean number =
        (result != null && Score.errorOf(result.testScore()) != null)
            || (progress != null && progress.validationError() != null)
            || (checkpoint != null && checkpoint.validationError() != null);
    if (number) {
      return ScoreMetric.ERROR;
    }
    return result != null && !metric.isShare() ? ScoreMetric.ACCURACY : metric;
  }

  /** Returns null until the run has succeeded. */
  public @Nullable Score testScore() {
    Score score = result == null ? null : result.testScore();
    // A result without an estimate does not know its metric.
    return score == null || !labelKind().hasBoxes() ? score : score.as(scoreMetric());
  }

  /** How many epochs have begun. Steering cannot reduce the number of epochs below it. */
  public int begunEpochs() {
    return Math.max(
        result == null ? 0 : result.epochs(),
        Math.max(
            progress == null ? 0 : progress.epoch(), checkpoint == null ? 0 : checkpoint.epoch()));
  }

  /** Returns whether its model has trees, or is to get them. */
  public boolean hasTrees() {
    return hyperparameters.trees() && (result == null || !result.lacksTrees());
  }

  /** Returns whether its encoder is fine-tuned, or is to be. */
  public boolean hasAdapters() {
    return hyperparameters.fineTunes() && (result == null || !result.keptFrozenEncoder());
  }
}
