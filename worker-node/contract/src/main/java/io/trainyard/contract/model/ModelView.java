package io.trainyard.contract.model;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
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
    List<String> labels) {
  public ModelView {
    labels = List.copyOf(labels);
  }

  public Score testScore() {
    return ScoreMetric.ACCURACY.of(testAccuracy);
  }
}
