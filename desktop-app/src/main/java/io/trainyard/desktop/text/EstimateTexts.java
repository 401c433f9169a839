package io.trainyard.desktop.text;

import io.trainyard.contract.internal.text.MemberSentence;
import io.trainyard.contract.internal.text.SeriesSentences;
import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.RoundedEstimate;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.search.SearchConclusion;
import java.math.BigDecimal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Words how good a model is, and what holds it back. Thread-safe. */
public record EstimateTexts(Translations texts) {
  /** The estimate of a run; empty unless it has succeeded. */
  public static Optional<Estimate> of(RunView run) {
    return Optional.ofNullable(run.result())
        .map(result -> result.withEstimate().estimate())
        .map(Estimate::current);
  }

  /** Whether a run has succeeded with a model that is not clearly better than guessing. */
  public static boolean isNearChance(RunView run) {
    return of(run).filter(estimate -> !estimate.beatsBaseline()).isPresent();
  }

  /** Whether the model of a run has two classes, and misses most cases of the rare one. */
  public static boolean missesCases(RunView run) {
    return of(run).filter(VerdictSentences::warnsOfMisses).isPresent();
  }

  /** Whether a model is a forecast, and so contains the history of its series. */
  public static boolean isForecast(@Nullable Estimate estimate) {
    return estimate != null && estimate.span() != null;
  }

  public static boolean isForecast(RunView run) {
    return isForecast(of(run).orElse(null));
  }

  /** "Expect about 91 % right (86 to 95)." */
  public String expectation(Estimate estimate) {
    return verdict().expectation(estimate.current());
  }

  /** "Always guessing gives 20 %." */
  public String baseline(Estimate estimate) {
    return verdict().baseline(estimate.current());
  }

  /** How good the network and the trees are alone; empty without trees. */
  public Optional<String> members(Assessment assessment) {
    return new MemberSentence(texts.sentences()).of(assessment);
  }

  /** "91 % (86 to 95)", for tables. */
  public String brief(Estimate estimate) {
    return verdict().withInterval(estimate) + verdict().inUse(estimate);
  }

  /** "91 %" or "12,400", below a heading that names the metric. */
  public String value(Estimate estimate) {
    return rounded(estimate, estimate.rounded().value());
  }

  /** "guessing: 20 %". */
  public String guessing(Estimate estimate) {
    String key = isForecast(estimate) ? "run.figure.repeating" : "run.figure.guessing";
    return texts.get(key, rounded(estimate, estimate.rounded().baseline()));
  }

  private String rounded(Estimate estimate, BigDecimal figure) {
    String text = RoundedEstimate.text(figure, texts.locale());
    return estimate.score().metric().isShare() ? text + " %" : text;
  }

  /** The heading of a column with {@link #figure}s of classes and numbers. */
  public String heading() {
    return texts.get("result.expected");
  }

  /** "91 %" or "off by 12,400", for lists. */
  public String figure(RunView run) {
    return new ScriptTexts(texts)
        .figure(run)
        .orElseGet(() -> figure(of(run).orElse(null), run.testScore()));
  }

  /**
   * Returns the figure of the run that a search advises, or that of this run without a conclusion.
   */
  public String figure(RunView run, @Nullable SearchConclusion end) {
    if (end == null) {
      return figure(run);
    }
    Ranking.Place advised =
        end.useRunId().equals(end.winner().runId()) ? end.winner() : end.defaultRun();
    return figure(advised.estimate(), null);
  }

  /** The rounded estimate, or else the test score. */
  public String figure(@Nullable Estimate estimate, @Nullable Score tested) {
    return estimate == null ? ScoreTexts.usual(texts).value(tested) : verdict().figure(estimate);
  }

  /** An outcome that this version does not know stays in English. */
  public String conclusion(SearchConclusion end) {
    boolean advised = end.useRunId().equals(end.winner().runId());
    Estimate winner = end.winner().estimate();
    String usual = verdict().score(end.defaultRun().estimate());
    String caveat =
        Boolean.TRUE.equals(end.changedData())
            ? " " + texts.sentences().get("conclusion.changedData")
            : "";
    return texts
        .sentences()
        .find("conclusion." + end.outcome(), winner.items(), verdict().score(winner), usual)
        .map(text ->
            text
                + caveat
                + " "
                + texts.sentences().get(advised ? "conclusion.useWinner" : "conclusion.useDefault"))
        .orElse(end.sentence());
  }

  public SeriesSentences series() {
    return new SeriesSentences(texts.sentences());
  }

  public VerdictSentences verdict() {
    return new VerdictSentences(texts.sentences());
  }

  /** A finding that this version does not know stays in English. */
  public String finding(Finding finding) {
    return texts
        .sentences()
        .find("finding." + finding.code(), finding.values().toArray())
        // An older version gave fewer values for some codes, which leaves their places unfilled.
        .filter(text -> !text.matches(".*\\{\\d}.*"))
        .orElse(finding.text());
  }
}
