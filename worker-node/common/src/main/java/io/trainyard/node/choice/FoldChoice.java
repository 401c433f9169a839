package io.trainyard.node.choice;

import static io.trainyard.node.choice.DatasetCompatibility.invalid;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.folds.FoldTrainer;
import java.util.List;

/** Decides whether a run on a dataset gets folds, and checks those that a user asks for. */
public record FoldChoice(TrainingData data) {
  private static final int USUAL_FOLDS = 5;

  /** With more training and validation items, one network is nearly as good as five. */
  private static final int MAX_ITEMS = 10_000;

  /** This is 100 MB as floats, which a worker holds in memory unless it has unusually little. */
  private static final long MAX_NUMBERS = 25_000_000;

  /**
   * Adds folds to the choice for a table, recordings or embeddings, unless their number is given.
   *
   * @param effective the chosen settings with those that the user has given
   */
  Recommendation addTo(Recommendation chosen, GivenSettings given, Hyperparameters effective) {
    boolean fast =
        data.kind().folds() != ModelKind.Folds.WITH_ENCODER
            || Encoder.inFrontOf(effective).isPresent();

    if (!fast
        || data.kind().folds() == ModelKind.Folds.NEVER
        || isLarge(data.manifest())
        || effective.fineTunes()
        || given.has(HyperparameterCatalog.FOLDS)) {
      return chosen;
    }
    long folds = usual(data.manifest(), data.layout(chosen.model(), effective));
    return folds == 1
        ? chosen
        : with(
            chosen,
            HyperparameterCatalog.FOLDS,
            folds,
            CodedReason.of(ReasonCode.TRAINS_FOLDS, folds));
  }

  /** Returns the number of folds that suits a dataset and a quick network; 1 means none. */
  public static long usual(DatasetManifest manifest, NetworkLayout layout) {
    long folds = Math.min(USUAL_FOLDS, Math.min(manifest.maxFolds(), FoldTrainer.maxFolds(layout)));
    return isLarge(manifest) || manifest.items() * layout.itemShape().size() > MAX_NUMBERS
        ? 1
        : Math.max(1, folds);
  }

  private static boolean isLarge(DatasetManifest manifest) {
    return manifest.training().items() + manifest.validation().items() > MAX_ITEMS;
  }

  /** Adds folds to the defaults of a model type that the user has named. */
  Hyperparameters addTo(
      ModelType model, Hyperparameters usual, GivenSettings given, Hyperparameters effective) {
    return addTo(
            new Recommendation(model, usual, ModelChoice.of(List.of()), null), given, effective)
        .hyperparameters();
  }

  /** Returns the choice with one more setting, and the reason for it. */
  static <T> Recommendation with(
      Recommendation chosen, HyperparameterDefinition<T> setting, T value, CodedReason why) {
    return new Recommendation(
            chosen.model(), chosen.hyperparameters().with(setting, value), chosen.choice(), null)
        .because(why);
  }

  /** Throws INVALID_HYPERPARAMETER if the dataset or the workers cannot have the run's folds. */
  void check(TrainingSpec spec) {
    int folds = spec.hyperparameters().folds();
    if (folds == 1) {
      return;
    }
    if (data.kind().folds() == ModelKind.Folds.NEVER) {
      throw invalid(HyperparameterCatalog.FOLDS, CodedReason.of(ReasonCode.FORECAST_WITHOUT_FOLDS));
    }
    long groups = data.manifest().maxFolds();
    if (folds > groups) {
      throw invalid(
          HyperparameterCatalog.FOLDS, CodedReason.of(ReasonCode.FOLDS_NEED_ITEMS, groups));
    }
    FoldTrainer.checkFits(data.layout(spec.model(), spec.hyperparameters()), folds);
  }
}
