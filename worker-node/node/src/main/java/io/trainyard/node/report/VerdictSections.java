package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.RoundedEstimate;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** How good the model is, and what to do next. */
final class VerdictSections {
  private VerdictSections() {}

  /** What users should read before the estimate. */
  static Stream<Html> caveats(ReportContent content) {
    return content.assessment().findings().stream()
        .filter(Finding::leadsTheVerdict)
        .map(
            one ->
                Html.of(
                    "<div class=\"notice\">{}{}</div>\n",
                    one.text(),
                    remedy(one.remedy(), content)));
  }

  static Html verdict(ReportContent content) {
    Estimate estimate = content.assessment().estimate();
    if (estimate == null) {
      return Html.note("No item was held out, so nothing tells how good the model is.");
    }
    return Html.of(
        "<section id=\"verdict\"><p class=\"verdict\">{}</p>\n{}{}</section>\n",
        estimate.sentence(),
        bars(estimate),
        Html.note(basis(estimate, content.threshold() != null)));
  }

  private static Html bars(Estimate estimate) {
    RoundedEstimate rounded = estimate.rounded();
    boolean share = rounded.metric().isShare();
    Function<BigDecimal, String> text =
        figure ->
            (share ? "%s %% right" : "off by %s")
                .formatted(RoundedEstimate.text(figure, Locale.US));
    double baseline = estimate.baseline();
    return Bar.chart(
        List.of(
            new Bar(
                "This model",
                estimate.value(),
                estimate.low(),
                estimate.high(),
                text.apply(rounded.value()),
                false),
            new Bar("Always guessing", baseline, 0, 0, text.apply(rounded.baseline()), true)),
        share ? 1 : Math.max(baseline, estimate.high()));
  }

  private static String basis(Estimate estimate, boolean hasThreshold) {
    return "Measured on %s items that the answering network did not learn. The range is the 95 %% confidence interval, and holds for new items that are like these.%s%s"
        .formatted(
            Words.amount((double) estimate.items()),
            estimate.beatsBaseline()
                ? ""
                : " The score is not clearly better than that of guessing.",
            hasThreshold ? " The figures are those without the stored threshold." : "");
  }

  static Html findings(ReportContent content) {
    List<Finding> findings =
        content.assessment().findings().stream().filter(one -> !one.leadsTheVerdict()).toList();
    if (findings.isEmpty()) {
      return Html.EMPTY;
    }
    Stream<Html> entries =
        findings.stream()
            .map(one -> Html.of("<li>{}{}</li>\n", one.text(), remedy(one.remedy(), content)));
    return Html.section("findings", "What to do next", Html.of("<ol>{}</ol>", entries));
  }

  private static Html remedy(Remedy remedy, ReportContent content) {
    if (remedy.action().equals(Remedy.INSPECT)) {
      // Its command would write this report.
      return content.assessment().mistakes().items().isEmpty()
          ? Html.EMPTY
          : Html.of(" <a href=\"#mistakes\">See the worst mistakes.</a>");
    }
    return remedy
        .command(content.run().runId())
        .map(command -> Html.of("<pre>{}</pre>", command))
        .orElse(Html.EMPTY);
  }
}
