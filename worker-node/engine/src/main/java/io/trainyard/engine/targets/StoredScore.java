package io.trainyard.engine.targets;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Stores a score in the JSON field "accuracy", as released checkpoints do. An accuracy is a plain
 * number. Any other metric is an object, so that no version mistakes it for an accuracy.
 */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonProperty("accuracy")
@JsonSerialize(converter = StoredScore.Writer.class)
@JsonDeserialize(converter = StoredScore.Reader.class)
public @interface StoredScore {
  /** Writes a score, and refuses a metric that no target uses. */
  final class Writer extends StdConverter<Score, Object> {
    @Override
    public Object convert(Score score) {
      return switch (score.metric()) {
        case ACCURACY -> score.value();
        case ERROR, F1, MAP50 -> Map.of(score.metric().word(), score.value());
        case LOSS -> throw new IllegalArgumentException("checkpoints have no field for " + score);
      };
    }
  }

  /** Reads a score, and refuses a value outside the range of its metric. */
  final class Reader extends StdConverter<JsonNode, Score> {
    @Override
    public Score convert(JsonNode stored) {
      ScoreMetric namedMetric =
          Stream.of(ScoreMetric.F1, ScoreMetric.MAP50)
              .filter(share -> stored.has(share.word()))
              .findFirst()
              .orElse(ScoreMetric.ERROR);
      ScoreMetric metric = stored.isObject() ? namedMetric : ScoreMetric.ACCURACY;
      JsonNode number = stored.isObject() ? stored.path(metric.word()) : stored;
      double value = number.isNumber() ? number.doubleValue() : Double.NaN;
      if (!(value >= 0 && value <= (metric.isShare() ? 1 : Double.MAX_VALUE))) {
        throw new IllegalArgumentException("an " + metric.word() + " of " + value);
      }
      return metric.of(value);
    }
  }
}
