package io.trainyard.node.choice;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.model.UnsupportedShapeException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that a run's model and settings fit its dataset. */
public final class DatasetCompatibility {
  /** The reasons against a model type that do not apply to an MLP. */
  private static final Set<String> NEEDS_OTHER_ITEMS =
      Set.of(ReasonCode.MODEL_NEEDS_PICTURES.name(), ReasonCode.MODEL_NEEDS_ROWS.name());

  private DatasetCompatibility() {}

  /** Throws UNSUPPORTED_SHAPE with the reason, or INVALID_HYPERPARAMETER with the field. */
  public static void check(TrainingSpec spec, TrainingData data) {
    DatasetView dataset = data.view();
    data.kind()
        .requiredEncoder()
        .ifPresent(required -> checkDetector(spec, required, LabelType.of(dataset)));
    Encoder.of(spec.hyperparameters()).ifPresent(encoder -> checkEncoder(encoder, data::fits));
    FineTuningChoice.check(spec, data);
    checkShape(spec, data);
    if (data.kind().requiredEncoder().isPresent()) {
      new DetectorRecipes(data, GivenSettings.NONE).checkMemory(spec.hyperparameters());
    }
    int batch = spec.hyperparameters().batchSize();
    if (batch > dataset.trainingItems()) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_HYPERPARAMETER,
          "batchSize",
          CodedReason.of(ReasonCode.BATCH_TOO_LARGE, dataset.trainingItems()),
          batch);
    }
    data.layout(spec.model(), spec.hyperparameters()).description().checkBatchSize(batch);
    new FoldChoice(data).check(spec);
    checkLabel(spec, LabelType.of(dataset));
    if (data.kind().wholeTablePredictor().isPresent()
        && isChosen(spec, HyperparameterCatalog.ANSWER)) {
      throw unsuitable(ReasonCode.SETTING_NEEDS_NUMBER, HyperparameterCatalog.ANSWER.key());
    }
    new TreeChoice(data).check(spec);
    checkValidation(spec, dataset);
    checkAugmentation(spec, data);
  }

  static boolean accepts(TrainingSpec spec, TrainingData data) {
    try {
      check(spec, data);
      return true;
    } catch (TrainyardException refused) {
      return false;
    }
  }

  /** Checks only an MLP; {@link #checkShape} refuses the other model types. */
  private static void checkDetector(TrainingSpec spec, Encoder required, LabelType label) {
    if (spec.model() == ModelType.MLP
        && !Encoder.of(spec.hyperparameters()).equals(Optional.of(required))) {
      throw unsuitable(ReasonCode.SETTING_NOT_WITH_BOXES, HyperparameterCatalog.ENCODER.key());
    } else if (spec.model() == ModelType.MLP) {
      checkLabel(spec, label);
    }
  }

  private static void checkLabel(TrainingSpec spec, LabelType label) {
    for (HyperparameterDefinition<?> setting : HyperparameterCatalog.additional()) {
      Optional<ReasonCode> obstacle = setting.obstacleWith(label.kind());
      if (obstacle.isPresent() && isChosen(spec, setting)) {
        throw unsuitable(obstacle.get(), setting.key());
      }
    }
  }

  static void checkEncoder(Encoder encoder, Predicate<Encoder> fits) {
    if (fits.test(encoder)) {
      return;
    }
    ReasonCode code =
        switch (encoder.input()) {
          case PICTURES -> ReasonCode.ENCODER_NEEDS_PICTURES;
          case TEXTS -> ReasonCode.ENCODER_NEEDS_TEXTS;
          case SOUNDS -> ReasonCode.ENCODER_NEEDS_SOUNDS;
          case SERIES -> ReasonCode.ENCODER_NEEDS_SERIES;
        };
    List<String> fitting = Stream.of(Encoder.values()).filter(fits).map(Encoder::key).toList();
    throw invalid(
        HyperparameterCatalog.ENCODER,
        CodedReason.of(code, encoder.key()),
        fitting.isEmpty() ? "Train without an encoder" : "Use " + Words.all(fitting, "or"));
  }

  private static void checkValidation(TrainingSpec spec, DatasetView dataset) {
    if (dataset.validationItems() > 0 || spec.hyperparameters().folds() > 1) {
      return;
    }
    if (isChosen(spec, HyperparameterCatalog.PATIENCE)) {
      throw unsuitable(ReasonCode.SETTING_NEEDS_VALIDATION, "patience", "needs");
    }
    if (spec.hyperparameters().get(HyperparameterCatalog.KEEP, spec.model()).equals("best")) {
      throw unsuitable(ReasonCode.SETTING_NEEDS_VALIDATION, "keep", "can only be best for");
    }
  }

  private static void checkAugmentation(TrainingSpec spec, TrainingData data) {
    boolean pictures = data.kind().canAugment(data.shape());
    if (pictures && Encoder.of(spec.hyperparameters()).isEmpty()) {
      return;
    }
    ReasonCode why =
        pictures ? ReasonCode.SETTING_NOT_WITH_ENCODER : ReasonCode.SETTING_NEEDS_PICTURES;
    HyperparameterCatalog.additional().stream()
        .filter(known -> known.group() == HyperparameterDefinition.Group.AUGMENTATION)
        .filter(known -> known != HyperparameterCatalog.MIRROR_AVERAGING)
        .filter(known -> isChosen(spec, known))
        .findFirst()
        .ifPresent(chosen -> {
          throw unsuitable(why, chosen.key());
        });
  }

  /** Returns whether the run has another value than the default. */
  static <T> boolean isChosen(TrainingSpec spec, HyperparameterDefinition<T> hyperparameter) {
    return hyperparameter
        .defaultOf(spec.model())
        .filter(usual -> !usual.equals(spec.hyperparameters().get(hyperparameter, spec.model())))
        .isPresent();
  }

  static TrainyardException unsuitable(ReasonCode reason, String key, Object... details) {
    return TrainyardException.ofField(
        ErrorCode.INVALID_HYPERPARAMETER, key, CodedReason.of(reason, key), details);
  }

  private static void checkShape(TrainingSpec spec, TrainingData data) {
    try {
      data.checkTrainable(spec.model(), spec.hyperparameters());
    } catch (UnsupportedShapeException e) {
      Optional<String> hint = data.kind().shapeHint();
      if (hint.isEmpty() || !NEEDS_OTHER_ITEMS.contains(e.codedReason().code())) {
        throw e;
      }
      throw new TrainyardException(
          Problem.of(e.code(), e.problem().detail() + " " + hint.get()).withReason(e.codedReason()),
          e);
    }
  }

  static TrainyardException invalid(
      HyperparameterDefinition<?> setting, CodedReason why, Object... details) {
    return TrainyardException.ofField(
        ErrorCode.INVALID_HYPERPARAMETER, setting.key(), why, details);
  }
}
