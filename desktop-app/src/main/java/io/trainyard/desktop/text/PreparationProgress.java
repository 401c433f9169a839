package io.trainyard.desktop.text;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.EncodingProgress;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How far a run with an encoder is with the steps before its first iteration.
 *
 * @param done megabytes of weights, or encoded items
 * @param left null if it is not known
 */
public record PreparationProgress(Step step, long done, long total, @Nullable Duration left) {
  private static final Set<String> FETCHING =
      Set.of(
          ReasonCode.WEIGHTS_DOWNLOADING.name(),
          ReasonCode.WEIGHTS_RETRYING.name(),
          ReasonCode.WEIGHTS_STORING.name());

  /** The steps in their order. */
  public enum Step {
    WEIGHTS,
    ENCODING
  }

  /** Empty unless the run waits for weights that are fetched, or its items are being encoded. */
  public static Optional<PreparationProgress> of(RunView run) {
    if (run.state() == RunState.QUEUED) {
      return Optional.ofNullable(run.codedReason()).flatMap(PreparationProgress::ofWeights);
    }
    return Optional.ofNullable(run.progress())
        .filter(progress -> run.state() == RunState.RUNNING || run.state() == RunState.STARTING)
        .map(RunProgress::encoding)
        .map(PreparationProgress::ofEncoding);
  }

  private static Optional<PreparationProgress> ofWeights(CodedReason reason) {
    List<?> values = reason.values();
    return FETCHING.contains(reason.code())
            && values.size() >= 3
            && values.get(1) instanceof Number done
            && values.get(2) instanceof Number total
        ? Optional.of(
            new PreparationProgress(Step.WEIGHTS, done.longValue(), total.longValue(), null))
        : Optional.empty();
  }

  private static PreparationProgress ofEncoding(EncodingProgress encoding) {
    Long seconds = encoding.secondsLeft();
    return new PreparationProgress(
        Step.ENCODING,
        encoding.items(),
        encoding.totalItems(),
        seconds == null ? null : Duration.ofSeconds(seconds));
  }

  /** The completed fraction of the step, from 0 to 1. */
  public double share() {
    return Math.min(1, (double) done / Math.max(1, total));
  }
}
