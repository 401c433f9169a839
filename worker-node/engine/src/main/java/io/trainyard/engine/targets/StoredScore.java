package io.trainyard.engine.targets;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stores a score as released checkpoints have it: as a number in the field "accuracy". */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonProperty("accuracy")
@JsonSerialize(converter = StoredScore.Writer.class)
@JsonDeserialize(converter = StoredScore.Reader.class)
public @interface StoredScore {
  /** Refuses other metrics, which would be read back as an accuracy. */
  final class Writer extends StdConverter<Score, Double> {
    @Override
    public Double convert(Score score) {
      Double accuracy = Score.accuracyOf(score);
      if (accuracy == null) {
        throw new IllegalArgumentException("checkpoints have no field for " + score);
      }
      return accuracy;
    }
  }

  /** Refuses numbers that are no accuracy. */
  final class Reader extends StdConverter<Double, Score> {
    @Override
    public Score convert(Double accuracy) {
      if (!(accuracy >= 0 && accuracy <= 1)) {
        throw new IllegalArgumentException("an accuracy of " + accuracy);
      }
      return ScoreMetric.ACCURACY.of(accuracy);
    }
  }
}
