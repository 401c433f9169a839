package io.trainyard.engine.assessment;

import io.trainyard.contract.internal.text.ImprovementSentences;
import io.trainyard.contract.score.Improvement;
import java.util.List;

/** Gives an improvement its English sentence. */
public final class Improvements {
  private Improvements() {}

  /** The answer if two models cannot be compared, for the reason with this code. */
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
            ""));
  }

  static Improvement addTo(Improvement improvement) {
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
        ImprovementSentences.PLAIN.of(improvement));
  }
}
