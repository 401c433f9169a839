package io.trainyard.cli.train;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.score.Score;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last line of {@code train --json}.
 *
 * @param event always {@code finished}
 * @param encoder omitted if the network was trained from scratch
 * @param epochs trained epochs, or the requested epochs if the run did not succeed
 * @param attempts number of attempts
 * @param error the reason why the run did not succeed; omitted if it succeeded
 * @param testErrors takes the place of {@code testAccuracy} if the label is a number
 * @param findings what holds the model back; omitted if nothing does
 * @param improvement only after {@code clone --dataset}
 * @param effect the comparison with the run that this one comes from; omitted without one
 * @param estimatedSpeedUp as in the result; omitted if no other computer has helped
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record FinishedRunJson(
    String event,
    String runId,
    String state,
    String model,
    @Nullable String encoder,
    int epochs,
    int attempts,
    @Nullable Double testAccuracy,
    @Nullable NumberErrors testErrors,
    @Nullable Double imagesPerSecond,
    @Nullable String modelId,
    @Nullable RunError error,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Finding> findings,
    @Nullable Improvement improvement,
    RunChanges.@Nullable Effect effect,
    @Nullable Double estimatedSpeedUp) {

  static FinishedRunJson of(
      RunView run, @Nullable Improvement improvement, RunChanges.@Nullable Effect effect) {
    RunResult result = run.result();
    NumberErrors errors = result == null ? null : result.testErrors();
    boolean succeeded = run.state() == RunState.SUCCEEDED && result != null;
    return new FinishedRunJson(
        "finished",
        run.runId(),
        run.state().name(),
        run.work().modelName(),
        ModelNames.encoderOf(run.training().hyperparameters()),
        result == null ? run.training().hyperparameters().epochs() : result.epochs(),
        run.attempt(),
        Score.accuracyOf(run.testScore()),
        errors == null ? null : errors.withoutPoints(),
        result == null ? null : result.imagesPerSecond(),
        result == null ? null : result.modelId(),
        succeeded ? null : errorOf(run),
        result == null ? List.of() : result.findings(),
        improvement,
        effect,
        result == null ? null : result.estimatedSpeedUp());
  }

  private static RunError errorOf(RunView run) {
    RunError error = run.error();
    return error == null ? RunError.of(run.state().name(), run.reason()) : error;
  }
}
