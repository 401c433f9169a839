package io.trainyard.desktop.page.training;

import static io.trainyard.contract.run.HyperparameterCatalog.FINE_TUNE;
import static io.trainyard.contract.run.HyperparameterCatalog.FOLDS;
import static io.trainyard.contract.run.HyperparameterCatalog.LAYERS;
import static io.trainyard.contract.run.HyperparameterCatalog.MIRROR;
import static io.trainyard.contract.run.HyperparameterCatalog.RECIPE;
import static io.trainyard.contract.run.HyperparameterCatalog.RESOLUTION;
import static io.trainyard.contract.run.HyperparameterCatalog.TIME;
import static io.trainyard.contract.run.HyperparameterCatalog.TREES;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.ModelChoice;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the user has changed in the recommended settings.
 *
 * @param keys of the changed additional hyperparameters
 * @param any whether one of these or of the basic settings is changed
 */
record ChangedSettings(Set<String> keys, boolean any) {
  /** The sentence about the recommendation names these. */
  private static final List<HyperparameterDefinition<?>> METHOD =
      List.of(RECIPE, FINE_TUNE, LAYERS, TREES, FOLDS);

  /**
   * Leaves out the outdated sentences on the time, tiles and mirroring; empty for another method.
   */
  Optional<ModelChoice> stillValid(ModelChoice choice) {
    if (METHOD.stream().anyMatch(setting -> keys.contains(setting.key()))) {
      return Optional.empty();
    }
    List<CodedReason> valid = choice.codedReasons().stream().filter(why -> !outdates(why)).toList();
    return Optional.of(valid.equals(choice.codedReasons()) ? choice : ModelChoice.of(valid));
  }

  private boolean outdates(CodedReason why) {
    return (any
            && isOneOf(
                why,
                ReasonCode.TRAINING_MINUTES,
                ReasonCode.MORE_TIME,
                ReasonCode.SHARED_EPOCHS,
                ReasonCode.SHARED_MINUTES))
        || ((keys.contains(TIME.key()) || keys.contains(RESOLUTION.key()))
            && isOneOf(
                why,
                ReasonCode.SEES_TILES,
                ReasonCode.ENCODING_SECONDS,
                ReasonCode.ENCODING_MINUTES))
        || (keys.contains(MIRROR.key())
            && isOneOf(why, ReasonCode.MIRRORS, ReasonCode.DOES_NOT_MIRROR));
  }

  private static boolean isOneOf(CodedReason why, ReasonCode... codes) {
    return Stream.of(codes).anyMatch(code -> code.name().equals(why.code()));
  }
}
