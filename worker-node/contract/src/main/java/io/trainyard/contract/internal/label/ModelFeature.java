package io.trainyard.contract.internal.label;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.List;

/** The requests to a model that only some kinds of label allow. */
public enum ModelFeature {
  /** A threshold that applies to one prediction. */
  BOX_THRESHOLD("THRESHOLD_NEEDS_DETECTOR"),
  STORED_THRESHOLD("DETECTOR_STORES_NO_THRESHOLD"),
  HEAT_MAP("DETECTOR_WITHOUT_HEAT_MAP"),
  CONFUSION_MATRIX("DETECTOR_WITHOUT_CONFUSION"),
  PROPOSALS("DETECTOR_WITHOUT_PROPOSALS");

  private final String refusalCode;

  ModelFeature(String refusalCode) {
    this.refusalCode = refusalCode;
  }

  public String refusalCode() {
    return refusalCode;
  }

  /** Throws INVALID_REQUEST if models with this label do not have the feature. */
  public void require(LabelKind label) {
    if (this == BOX_THRESHOLD ? !label.hasBoxes() : label.hasBoxes()) {
      throw TrainyardException.of(
          ErrorCode.INVALID_REQUEST, new CodedReason(refusalCode, List.of()));
    }
    if (this == CONFUSION_MATRIX && !label.isOneClass()) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "The model predicts %s, so it has no classes."
              .formatted(label.hasClasses() ? label.word() : "a number"));
    }
  }
}
