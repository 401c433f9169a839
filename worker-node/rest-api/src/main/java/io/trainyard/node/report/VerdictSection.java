package io.trainyard.node.report;

import io.trainyard.contract.internal.text.MemberSentence;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.RoundedEstimate;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How good the model is, and what to do next. */
record VerdictSection(ReportContent content) {
  record Advice(String text, boolean linksToMistakes, @Nullable String command) {}

  record Score(Estimate estimate, LabelWords label) {
    boolean holds() {
      return estimate.holds();
    }

    String measured() {
      return VerdictSentences.PLAIN.measured(estimate);
    }

    @Nullable String nearChance() {
      return VerdictSentences.PLAIN.chanceWarning(estimate).orElse(null);
    }

    List<Bar> bars() {
      RoundedEstimate rounded = estimate.rounded();
      double end = rounded.metric().isShare() ? 1 : Math.max(estimate.baseline(), estimate.high());
      Bar model =
          Bar.of(
              "This model",
              text(rounded.value()),
              false,
              end,
              estimate.value(),
              estimate.low(),
              estimate.high());
      return !label.showsBaseline()
          ? List.of(model)
          : List.of(
              model,
              Bar.of(
                  VerdictSentences.PLAIN.baselineName(estimate),
                  text(rounded.baseline()),
                  true,
                  end,
                  estimate.baseline(),
                  0,
                  0));
    }

    private String text(BigDecimal figure) {
      return VerdictSentences.PLAIN.score(estimate.rounded().metric(), figure);
    }
  }

  @Nullable Score score() {
    Estimate estimate = content.assessment().estimate();
    return estimate == null ? null : new Score(estimate, content.label());
  }

  @Nullable String members() {
    return MemberSentence.PLAIN.of(content.assessment()).orElse(null);
  }

  String noScore() {
    return Sentences.PLAIN.get("verdict.none");
  }

  /** Returns the advice that users should read before the estimate. */
  List<Advice> caveats() {
    return findings().filter(Finding::leadsTheVerdict).map(this::advice).toList();
  }

  List<Advice> nextSteps() {
    return findings().filter(finding -> !finding.leadsTheVerdict()).map(this::advice).toList();
  }

  boolean hasNextSteps() {
    return !nextSteps().isEmpty();
  }

  private Stream<Finding> findings() {
    return content.assessment().findings().stream();
  }

  private Advice advice(Finding finding) {
    Remedy remedy = finding.remedy();
    if (remedy.action().equals(Remedy.INSPECT)) {
      // The command of this remedy would only write this report again.
      return new Advice(finding.text(), !content.assessment().mistakes().items().isEmpty(), null);
    }
    return new Advice(finding.text(), false, remedy.command(content.run().runId()).orElse(null));
  }
}
