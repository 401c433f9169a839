package io.trainyard.contract.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.score.Score;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A trial of a search.
 *
 * @param settings values of the hyperparameters that the search varies, by key
 * @param epochs number of completed epochs
 * @param validationAccuracy validation accuracy after the newest reported epoch, 0 to 1
 * @param testAccuracy test accuracy of a trial that has succeeded
 * @param codedReason the same as {@code reason}, for other languages; null if only the sentence
 *     explains the state
 * @param validationError mean absolute error on the validation split; null unless the label is a
 *     number
 * @param testError mean absolute error on the test split; null unless the label is a number
 * @param value the last reported value of a script's goal; null unless it is finite
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TrialView(
    int number,
    String runId,
    RunState state,
    String reason,
    Map<String, Object> settings,
    int epochs,
    @Nullable Double validationAccuracy,
    @Nullable Double testAccuracy,
    @Nullable CodedReason codedReason,
    @Nullable Double validationError,
    @Nullable Double testError,
    @Nullable Double value) {
  public TrialView {
    settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
  }

  public @Nullable Score validationScore() {
    return Score.of(validationAccuracy, validationError);
  }
}
