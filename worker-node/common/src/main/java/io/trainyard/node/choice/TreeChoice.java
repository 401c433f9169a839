package io.trainyard.node.choice;

import static io.trainyard.node.choice.DatasetCompatibility.invalid;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TrainingSpec;
import java.util.stream.Stream;

/** Decides whether a run gets trees beside its network, and checks those that a user asks for. */
record TreeChoice(TrainingData data) {
  private static final int MAX_COLUMNS = 2000;

  /** Each leaf has a number for each class. */
  private static final int MAX_CLASSES = 50;

  Recommendation addTo(Recommendation chosen, GivenSettings given) {
    return given.has(HyperparameterCatalog.TREES) || !fit(chosen.hyperparameters())
        ? chosen
        : FoldChoice.with(
            chosen, HyperparameterCatalog.TREES, true, CodedReason.of(ReasonCode.GROWS_TREES));
  }

  /** Says why a run lacks the trees that its table would have had. */
  static TrainingSpec leftOutOf(TrainingSpec spec) {
    Stream<CodedReason> chosen =
        Stream.ofNullable(spec.choice()).flatMap(choice -> choice.codedReasons().stream());
    CodedReason why = CodedReason.of(ReasonCode.NO_TREES_FOR_PICTURE_ROWS);
    return spec.withChoice(ModelChoice.of(Stream.concat(chosen, Stream.of(why)).toList()));
  }

  /** Throws INVALID_HYPERPARAMETER if the dataset cannot have the run's trees. */
  void check(TrainingSpec spec) {
    if (spec.hyperparameters().trees() && !fit(spec.hyperparameters())) {
      throw invalid(
          HyperparameterCatalog.TREES,
          CodedReason.of(ReasonCode.TREES_NEED_TABLE, MAX_COLUMNS, MAX_CLASSES));
    }
  }

  private boolean fit(Hyperparameters settings) {
    int columns = data.kind().columns().size();
    return columns > 0
        && HyperparameterCatalog.TREES.obstacleWith(LabelType.of(data.view()).kind()).isEmpty()
        && columns <= MAX_COLUMNS
        && data.view().classes() <= MAX_CLASSES
        && data.embedding(ModelType.MLP, settings).isEmpty();
  }
}
