package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which parts of an item decide a model's answer. The master hides each part in turn, and predicts
 * again. The effect of a part is what the answer loses without it: log-odds of the class or tag, or
 * for a number, multiples of half its range. A part with a negative effect speaks against the
 * answer.
 *
 * @param label the class or tag that is explained; null for a number
 * @param value its probability, or the number
 * @param valueWithout the same while the part with the strongest effect is hidden
 * @param flat whether no part has an effect that is worth showing
 * @param step how far the work is, from 1; before the last step, some parts have no effect yet
 * @param picture set for a picture
 * @param texts the words of each text of a row; empty for a picture
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Explanation(
    @Nullable String label,
    double value,
    double valueWithout,
    boolean flat,
    int step,
    int steps,
    @Nullable HeatMap picture,
    List<Text> texts) {
  public Explanation {
    texts = List.copyOf(texts);
  }

  /**
   * A picture with the effects of its parts.
   *
   * @param png the picture as the model receives it, in base64, with at most 256 pixels a side
   * @param effects the rows of a grid that covers it
   */
  public record HeatMap(String png, List<List<Double>> effects) {
    public HeatMap {
      effects = effects.stream().map(List::copyOf).toList();
    }
  }

  /** The text of a column, as far as the model reads it. */
  public record Text(String column, List<Word> words) {
    public Text {
      words = List.copyOf(words);
    }
  }

  /** A word with the white space after it. In a long text, neighbours share their effect. */
  public record Word(String text, double effect) {}
}
