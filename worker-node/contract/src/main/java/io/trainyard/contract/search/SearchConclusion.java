package io.trainyard.contract.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.score.RoundedEstimate;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Whether a search has beaten the default run.
 *
 * @param outcome {@code better}, {@code worse} or {@code withinNoise}, said of the winner
 * @param winner with its estimate on the items that both runs share
 * @param useRunId the run whose model is advised
 * @param sentence all of this in English
 * @param changedData true if the figures are on changed data, and better than the runs' verdicts
 */
public record SearchConclusion(
    String outcome,
    Ranking.Place winner,
    Ranking.Place defaultRun,
    String useRunId,
    String sentence,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean changedData) {

  /**
   * Concludes from a ranking of just these two runs. Being chosen among many flatters the winner,
   * so a lead that is not significant counts only if the test items confirm it, which had no part
   * in that choice.
   */
  public static SearchConclusion of(
      Ranking ranking, String winnerId, String defaultId, boolean aheadOnTest) {
    return of(ranking, winnerId, defaultId, aheadOnTest, /* changedData= */ false);
  }

  /** Does the same for runs that may score better on their changed data than can be promised. */
  public static SearchConclusion of(
      Ranking ranking,
      String winnerId,
      String defaultId,
      boolean aheadOnTest,
      boolean changedData) {
    Ranking.Place winner = ranking.find(winnerId).orElseThrow();
    Ranking.Place usual = ranking.find(defaultId).orElseThrow();
    boolean clear = ranking.withinNoise().isEmpty();
    boolean ahead = ranking.best().equals(winner);
    String outcome = !clear ? "withinNoise" : ahead ? "better" : "worse";
    boolean advised = ahead && (clear || aheadOnTest);
    String use = advised ? winnerId : defaultId;
    String sentence =
        Sentences.PLAIN.get(
                "conclusion." + outcome, winner.estimate().items(), figure(winner), figure(usual))
            + (changedData ? " " + Sentences.PLAIN.get("conclusion.changedData") : "")
            + " "
            + Sentences.PLAIN.get(advised ? "conclusion.useWinner" : "conclusion.useDefault", use);
    return new SearchConclusion(outcome, winner, usual, use, sentence, changedData ? true : null);
  }

  private static String figure(Ranking.Place run) {
    String value = RoundedEstimate.text(run.estimate().rounded().value(), Locale.US);
    return Sentences.PLAIN.get("verdict.bar." + run.estimate().score().metric().word(), value);
  }
}
