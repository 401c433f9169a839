package io.trainyard.contract.search;

import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.score.RoundedEstimate;
import java.util.Locale;

/**
 * Whether a search has beaten the default run.
 *
 * @param outcome {@code better}, {@code worse} or {@code withinNoise}, said of the winner
 * @param winner with its estimate on the items that both runs share
 * @param useRunId the run whose model is advised
 * @param sentence all of this in English
 */
public record SearchConclusion(
    String outcome,
    Ranking.Place winner,
    Ranking.Place defaultRun,
    String useRunId,
    String sentence) {

  /**
   * From a ranking of just these two runs. Its choice among many flatters the winner, so a lead
   * within the noise counts only if the test items, which had no say in that choice, confirm it.
   */
  public static SearchConclusion of(
      Ranking ranking, String winnerId, String defaultId, boolean aheadOnTest) {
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
            + " "
            + Sentences.PLAIN.get(advised ? "conclusion.useWinner" : "conclusion.useDefault", use);
    return new SearchConclusion(outcome, winner, usual, use, sentence);
  }

  private static String figure(Ranking.Place run) {
    String value = RoundedEstimate.text(run.estimate().rounded().value(), Locale.US);
    return Sentences.PLAIN.get("verdict.bar." + run.estimate().score().metric().word(), value);
  }
}
