package io.trainyard.node.choice;

import static io.trainyard.node.choice.DatasetCompatibility.invalid;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.FineTuningRecipe;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.assessment.PairedComparison;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.tuning.TunableEncoder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the encoder and the defaults of a run that fine-tunes, and checks its settings. */
record FineTuningChoice(TrainingData data, ClusterResources cluster) {
  /** The positions of more items would take too much of a worker's heap. */
  private static final int MAX_ITEMS = 1_000_000;

  private static final List<HyperparameterDefinition<?>> EXCLUDED =
      List.of(
          HyperparameterCatalog.FOLDS,
          HyperparameterCatalog.RECIPE,
          HyperparameterCatalog.DROPOUT,
          HyperparameterCatalog.LAYERS,
          HyperparameterCatalog.CLIP_NORM);

  static Stream<Encoder> encoders() {
    return Stream.of(Encoder.values()).filter(Encoder::isTunable);
  }

  TrainingSpec complete(TaskRequest request, GivenSettings given) {
    Encoder encoder =
        given
            .encoder()
            .or(this::best)
            .filter(Encoder::isTunable)
            .filter(found -> !given.wantsNoEncoder())
            .orElseThrow(FineTuningChoice::withoutEncoder);
    DatasetCompatibility.checkEncoder(encoder, data::fits);
    Recommendation chosen =
        new AnswerChoice(data)
            .addTo(
                new Recommendation(
                    ModelType.MLP,
                    FineTuningRecipe.inPlaceOf(data.defaults(encoder)),
                    ModelChoice.of(List.of(new ModelChooser(data, cluster).encodingTime(encoder))),
                    null),
                given);
    TrainingSpec spec = request.toSpec(ModelType.MLP, chosen.hyperparameters());
    return spec.withChoice(chosen.because(cost(spec.hyperparameters())).choice());
  }

  /** Returns the usual encoder, or else one that takes such items. */
  private Optional<Encoder> best() {
    return Stream.concat(data.advice(cluster).encoders().stream(), encoders())
        .filter(Encoder::isTunable)
        .filter(data::fits)
        .findFirst();
  }

  private CodedReason cost(Hyperparameters settings) {
    SplitEncoder encoder = data.splitEncoder(settings).orElseThrow();
    long minutes =
        Math.round(TrainingTime.on(data, cluster).seconds(ModelType.MLP, settings) / 60.0);
    return CodedReason.of(
        ReasonCode.FINE_TUNING_MINUTES,
        Math.max(1, minutes),
        TunableEncoder.diskBytes(encoder, data.manifest()) / 1_000_000,
        encoder.encoder().key());
  }

  /** Throws INVALID_HYPERPARAMETER if the run is to fine-tune, and cannot. */
  static void check(TrainingSpec spec, TrainingData data) {
    if (!spec.hyperparameters().fineTunes()) {
      return;
    }
    if (data.splitEncoder(spec.hyperparameters()).isEmpty()) {
      throw withoutEncoder();
    }
    if (data.view().items() > MAX_ITEMS) {
      throw invalid(
          HyperparameterCatalog.FINE_TUNE,
          CodedReason.of(ReasonCode.FINE_TUNING_TOO_MANY_ITEMS, MAX_ITEMS));
    }
    if (!canCompare(data)) {
      throw invalid(
          HyperparameterCatalog.FINE_TUNE,
          CodedReason.of(ReasonCode.FINE_TUNING_TOO_FEW_ITEMS, PairedComparison.MIN_ITEMS));
    }
    for (HyperparameterDefinition<?> setting : EXCLUDED) {
      if (DatasetCompatibility.isChosen(spec, setting)) {
        throw DatasetCompatibility.unsuitable(
            ReasonCode.SETTING_NOT_WITH_FINE_TUNING, setting.key());
      }
    }
    if (spec.hyperparameters().get(HyperparameterCatalog.OPTIMIZER, spec.model()).equals("muon")) {
      throw invalid(
          HyperparameterCatalog.OPTIMIZER,
          CodedReason.of(ReasonCode.SETTING_NOT_WITH_FINE_TUNING, "muon"));
    }
  }

  static boolean canCompare(TrainingData data) {
    return data.view().items() - data.view().trainingItems() >= PairedComparison.MIN_ITEMS;
  }

  static TrainyardException refusal(String why) {
    return TrainyardException.ofField(
        ErrorCode.INVALID_HYPERPARAMETER, HyperparameterCatalog.FINE_TUNE.key(), why);
  }

  static TrainyardException withoutEncoder() {
    return invalid(
        HyperparameterCatalog.FINE_TUNE,
        CodedReason.of(
            ReasonCode.FINE_TUNING_NEEDS_ENCODER,
            encoders().map(Encoder::key).collect(Collectors.joining(", "))));
  }
}
