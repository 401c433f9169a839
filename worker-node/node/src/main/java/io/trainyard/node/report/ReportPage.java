package io.trainyard.node.report;

import io.trainyard.contract.run.RunView;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Puts the sections of a report together. Those with nothing to show are empty. */
final class ReportPage {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private ReportPage() {}

  static String of(ReportContent content, String version) {
    RunView run = content.run();
    String title =
        run.name() == null
            ? "A model of " + content.datasetName()
            : run.name() + ": a model of " + content.datasetName();
    return Html.resource(
            "report.html",
            title,
            Html.resource("report.css"),
            title,
            run.runId(),
            TIME.format(Objects.requireNonNullElse(run.endedAt(), run.since())),
            notices(content).map(text -> Html.of("<p class=\"notice\">{}</p>\n", text)),
            sections(content),
            version)
        .toString();
  }

  private static Stream<Html> sections(ReportContent content) {
    return Stream.of(
        Html.of("{}", VerdictSections.caveats(content)),
        VerdictSections.verdict(content),
        VerdictSections.findings(content),
        SetupSection.of(content),
        ChartSections.learning(content),
        ClassSection.of(content),
        ChartSections.threshold(content),
        ChartSections.numbers(content),
        ChartSections.columns(content),
        ItemSections.mistakes(content.assessment()),
        ItemSections.doubtfulLabels(content.assessment()));
  }

  private static Stream<String> notices(ReportContent content) {
    List<String> notices = new ArrayList<>();
    if (ItemSections.showItems(content.assessment())) {
      notices.add(
          "This report contains items of the data. Share it only with those who may see them.");
    }
    if (content.model() == null) {
      notices.add("The model has been removed, so the report has only the results of its test.");
    }
    if (content.dataset() == null) {
      notices.add("The dataset has been removed, so the report cannot show its items.");
    }
    return notices.stream();
  }
}
