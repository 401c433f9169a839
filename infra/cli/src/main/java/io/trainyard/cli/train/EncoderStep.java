package io.trainyard.cli.train;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.cli.text.ProgressBar;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.encoder.DownloadRetry;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.EncodingProgress;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How far a run is with a step that its encoder needs before the first iteration.
 *
 * @param step {@code downloading} or {@code storing} the weights, or {@code encoding} the dataset
 * @param unit what {@code done} and {@code total} count: {@code MB} or {@code items}
 * @param retry set while a download waits for its next try
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record EncoderStep(
    String runId,
    String step,
    long done,
    long total,
    String unit,
    @Nullable Long secondsLeft,
    @Nullable DownloadRetry retry) {
  private static final Map<String, String> WEIGHTS_STEPS =
      Map.of(
          ReasonCode.WEIGHTS_DOWNLOADING.name(),
          "downloading",
          ReasonCode.WEIGHTS_RETRYING.name(),
          "downloading",
          ReasonCode.WEIGHTS_STORING.name(),
          "storing");

  /** Returns empty if the run is in none of these steps. */
  static Optional<EncoderStep> of(RunView run) {
    RunProgress progress = run.progress();
    EncodingProgress encoding = progress == null ? null : progress.encoding();
    if (encoding != null) {
      return Optional.of(
          new EncoderStep(
              run.runId(),
              "encoding",
              encoding.items(),
              encoding.totalItems(),
              "items",
              encoding.secondsLeft(),
              null));
    }
    CodedReason reason = run.codedReason();
    String step = reason == null ? null : WEIGHTS_STEPS.get(reason.code());
    if (reason != null
        && step != null
        && reason.values().size() > 2
        && reason.values().get(1) instanceof Number done
        && reason.values().get(2) instanceof Number total) {
      return Optional.of(
          new EncoderStep(
              run.runId(), step, done.longValue(), total.longValue(), "MB", null, retryOf(reason)));
    }
    return Optional.empty();
  }

  private static @Nullable DownloadRetry retryOf(CodedReason reason) {
    return reason.values().size() > 4
            && reason.values().get(3) instanceof Number busy
            && reason.values().get(4) instanceof Number seconds
        ? new DownloadRetry(busy.intValue() == 1, seconds.longValue())
        : null;
  }

  String bar(int width, boolean unicode) {
    double fraction = total <= 0 ? 0 : Math.min(1, (double) done / total);
    // The reason for a pause takes the place of the title.
    return ProgressBar.line(
        retry == null ? title() + " " : "weights ", fraction, details(), width, unicode);
  }

  String line() {
    return title() + ": " + String.join(", ", details());
  }

  private String title() {
    return WEIGHTS_STEPS.containsValue(step) ? step + " the weights" : step;
  }

  private List<String> details() {
    String count = QuantityFormat.count(done) + " of " + QuantityFormat.count(total) + " " + unit;
    if (retry != null) {
      // A narrow terminal drops the last details.
      return List.of(retry.words(), count);
    }
    return secondsLeft == null
        ? List.of(count)
        : List.of(count, "ETA " + QuantityFormat.clock(Duration.ofSeconds(secondsLeft)));
  }
}
