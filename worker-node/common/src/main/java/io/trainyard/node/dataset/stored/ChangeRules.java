package io.trainyard.node.dataset.stored;

import io.trainyard.contract.dataset.AllowedChanges;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.split.SplitChoice;
import java.util.Optional;

/** Decides which changes a dataset allows in a new version. Clients get the same answer. */
public final class ChangeRules {
  private ChangeRules() {}

  public static AllowedChanges of(DatasetView dataset, DatasetManifest manifest) {
    AllowedChanges otherwise =
        manifest.groups() != null && manifest.groups().byTime()
            ? AllowedChanges.withoutAdditions(CodedReason.of(ReasonCode.ADD_TO_SPLIT_BY_TIME))
            : AllowedChanges.ALL;
    return againstAll(dataset, manifest)
        .map(code -> AllowedChanges.none(CodedReason.of(code)))
        .orElse(otherwise);
  }

  private static Optional<ReasonCode> againstAll(DatasetView dataset, DatasetManifest manifest) {
    if (manifest.synthetic() || dataset.name().equals(DatasetName.MNIST)) {
      return Optional.of(ReasonCode.CHANGE_BUILT_IN);
    }
    if (manifest.preparation() != null && manifest.preparation().forecastHorizon() != null) {
      return Optional.of(ReasonCode.CHANGE_FORECAST);
    }
    if (LabelCodec.of(manifest) instanceof LabelCodec.Level) {
      return Optional.of(ReasonCode.CHANGE_ROUNDED_NUMBERS);
    }
    return againstSize(manifest.items());
  }

  private static Optional<ReasonCode> againstSize(long items) {
    return Optional.of(ReasonCode.CHANGE_TOO_MANY_ITEMS)
        .filter(any -> items > SplitChoice.MAX_COMPARED);
  }

  public static void check(DatasetView dataset, DatasetManifest manifest, boolean adds) {
    AllowedChanges allowed = of(dataset, manifest);
    CodedReason why = allowed.codedReason();
    if (why != null && (adds || !allowed.corrections())) {
      throw TrainyardException.of(ErrorCode.INVALID_DATASET, why);
    }
  }

  /** Checks the number of items that the new version would have. */
  public static void checkSize(long items) {
    Optional<ReasonCode> why = againstSize(items);
    if (why.isPresent()) {
      throw TrainyardException.of(ErrorCode.INVALID_DATASET, CodedReason.of(why.get()));
    }
  }
}
