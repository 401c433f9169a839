package io.trainyard.node.worker;

import io.trainyard.node.run.EndReasons;

/** Why a training must stop before its end; a later constant overrides an earlier one. */
enum StopReason {
  PAUSE(EndReasons.PAUSE),
  SHUTDOWN(EndReasons.SHUTDOWN),
  CANCEL(EndReasons.CANCEL),
  /** A cancel without a last checkpoint: that of a script, or of a trial by its search. */
  DISCARD(EndReasons.CANCEL),
  /** This worker no longer owns the attempt, so it appends no more events for it. */
  SUPERSEDED("SUPERSEDED");

  private final String reasonCode;

  StopReason(String reasonCode) {
    this.reasonCode = reasonCode;
  }

  String reasonCode() {
    return reasonCode;
  }

  String words() {
    return switch (this) {
      case PAUSE -> "the run is paused";
      case SHUTDOWN -> "its worker shuts down";
      case CANCEL, DISCARD -> "the run is cancelled";
      case SUPERSEDED -> "the run no longer belongs to this worker";
    };
  }
}
