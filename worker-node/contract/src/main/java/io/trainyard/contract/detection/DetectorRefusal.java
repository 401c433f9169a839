package io.trainyard.contract.detection;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.List;

/** Why a request does not suit a model that detects objects, or suits only such a model. */
public enum DetectorRefusal {
  /** A prediction has a threshold, but the model is no detector. */
  THRESHOLD_NEEDS_DETECTOR,
  DETECTOR_STORES_NO_THRESHOLD,
  DETECTOR_WITHOUT_HEAT_MAP,
  DETECTOR_WITHOUT_CONFUSION,
  DETECTOR_WITHOUT_PROPOSALS;

  public TrainyardException exception() {
    return TrainyardException.of(ErrorCode.INVALID_REQUEST, new CodedReason(name(), List.of()));
  }
}
