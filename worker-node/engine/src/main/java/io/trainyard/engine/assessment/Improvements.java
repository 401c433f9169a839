package io.trainyard.engine.assessment;

import io.trainyard.contract.internal.text.ImprovementSentences;
import io.trainyard.contract.score.Improvement;
import java.util.List;

/** Creates improvements together with their English sentence. */
public final class Improvements {
  private Improvements() {}

  /**
   * Returns the result for two models that cannot be compared. The caveat is the code of the
   * reason.
   */
  public static Improvement unknown(String sinceRunId, long sharedItems, String caveat) {
    return addTo(
        new Improvement(
            Improvement.UNKNOWN,
            sinceRunId,
            sharedItems,
            /* before= */ null,
            /* after= */ null,
            /* low= */ null,
            /* high= */ null,
            /* fixed= */ 0,
            /* broken= */ 0,
            List.of(caveat),
            "",
            null,
            null));
  }

  public static String outcome(double low, double high) {
    return low > 0 ? Improvement.BETTER : high < 0 ? Improvement.WORSE : Improvement.WITHIN_NOISE;
  }

  public static Improvement addTo(Improvement improvement) {
    return new Improvement(
        improvement.outcome(),
        improvement.sinceRunId(),
        improvement.sharedItems(),
        improvement.before(),
        improvement.after(),
        improvement.low(),
        improvement.high(),
        improvement.fixed(),
        improvement.broken(),
        improvement.caveats(),
        ImprovementSentences.PLAIN.of(improvement),
        /* relevance= */ null,
        improvement.scoreMetric());
  }
}
