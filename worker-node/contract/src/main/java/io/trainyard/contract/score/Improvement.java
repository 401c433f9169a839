package io.trainyard.contract.score;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether a model is better than an earlier one, judged on the items that both were tested on.
 *
 * @param outcome {@value #BETTER}, {@value #WORSE}, {@value #WITHIN_NOISE} or {@value #UNKNOWN}
 * @param sinceRunId the run of the earlier model
 * @param low the lower end of the interval of the gain
 * @param high its upper end
 * @param fixed items that only the earlier model got wrong
 * @param broken items that only the later model gets wrong
 * @param caveats codes of reasons to doubt the outcome, such as {@code onlyMistakes}
 * @param sentence all this in English
 */
public record Improvement(
    String outcome,
    String sinceRunId,
    long sharedItems,
    @Nullable Score before,
    @Nullable Score after,
    @Nullable Double low,
    @Nullable Double high,
    int fixed,
    int broken,
    List<String> caveats,
    String sentence) {
  public static final String BETTER = "better";
  public static final String WORSE = "worse";
  public static final String WITHIN_NOISE = "withinNoise";
  public static final String UNKNOWN = "unknown";

  public Improvement {
    caveats = List.copyOf(caveats);
  }
}
