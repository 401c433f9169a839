package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A trained model in REST answers.
 *
 * @param id SHA-256 of the model file in hex
 * @param runId the run that trained the model
 * @param runName name of that run, if it has one
 * @param labels labels of the model, such as {@code production}
 * @param testError mean absolute error on the test split; null unless the label is a number
 * @param threshold the {@link Threshold} that a user has stored; null if there is none
 * @param estimate the score to expect on new items; null if no item was held out
 * @param submittedBy the name of a person; null for the host
 */
public record ModelView(
    String id,
    String runId,
    @Nullable String runName,
    ModelType model,
    String datasetId,
    String dataset,
    Hyperparameters hyperparameters,
    int epochs,
    double testAccuracy,
    long parameters,
    long bytes,
    Instant createdAt,
    List<String> labels,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double testError,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double threshold,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Estimate estimate,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String submittedBy) {
  public ModelView {
    labels = List.copyOf(labels);
  }

  public Score testScore() {
    return testError == null
        ? Estimate.shareOf(estimate).of(testAccuracy)
        : ScoreMetric.ERROR.of(testError);
  }
}
