package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.label.LabelPresenter;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.Table;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.forecast.SeriesScore;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.text.FigureColumn;
import io.trainyard.contract.internal.text.MemberSentence;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.internal.text.SeriesSentences;
import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ColumnImportance;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Remedy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints how good the model of a run is: the verdict, what to do next, and the main details. */
public record AssessmentPrinter(TerminalOutput output, RunView run, Assessment assessment) {
  private static final int MAX_CLASSES = 10;
  private static final int MAX_COLUMNS = 5;
  private static final int WIDTH = 80;
  private static final String INDENT = "  ";

  /** Asks the cluster for the assessment, and falls back to the result of the run. */
  public static AssessmentPrinter of(CommandContext context, RunView run, RunResult result) {
    TrainyardClient client = context.client();
    Assessment assessment;
    try {
      assessment = client.models().assessment(run.runId(), 0, 0);
    } catch (TrainyardException e) {
      // The model was removed, or the master does not answer.
      assessment = Assessment.of(result, classNames(run, client));
    }
    return new AssessmentPrinter(context.terminal(), run, assessment);
  }

  private static List<String> classNames(RunView run, TrainyardClient client) {
    String dataset = run.datasetId();
    try {
      return dataset == null ? List.of() : client.datasets().find(dataset).labels();
    } catch (TrainyardException e) {
      // The dataset was removed, or the cluster does not answer, so classes are shown by number.
      return List.of();
    }
  }

  /** Ends with an empty line. */
  public void print() {
    new AssessmentPrinter(output, run, assessment.current()).printAll();
  }

  private void printAll() {
    for (Finding first : findings(true)) {
      sentence(output.style().caution(Words.safe(first.text())));
      command(first);
      output.print("");
    }
    Estimate estimate = assessment.estimate();
    if (estimate == null) {
      sentence(Sentences.PLAIN.get("verdict.none"));
    } else {
      sentence(output.style().bold(estimate.sentence()));
      warnings(estimate).forEach(text -> sentence(output.style().caution(Words.safe(text))));
      nextSteps();
      output.print("");
      details(estimate);
    }
    output.print("");
  }

  /** Returns warnings for a run that was stored without an assessment, and so has no findings. */
  private List<String> warnings(Estimate estimate) {
    if (!findings(false).isEmpty()) {
      return List.of();
    }
    List<String> warnings = new ArrayList<>();
    VerdictSentences.PLAIN.chanceWarning(estimate).ifPresent(warnings::add);
    List<String> never =
        assessment.classes().stream()
            .filter(figures -> figures.items() > 0 && figures.predicted() == 0)
            .map(ClassFigures::name)
            .toList();
    if (!never.isEmpty() && estimate.rare() == null) {
      warnings.add("The model never predicts " + Words.some(never, MAX_CLASSES) + ".");
    }
    return warnings;
  }

  private List<Finding> findings(boolean leading) {
    return assessment.findings().stream()
        .filter(finding -> finding.leadsTheVerdict() == leading)
        .toList();
  }

  private void nextSteps() {
    List<Finding> findings = findings(false);
    if (!findings.isEmpty()) {
      output.print("");
    }
    for (Finding finding : findings) {
      output.printWrapped("- " + Words.safe(finding.text()), INDENT.length());
      command(finding);
    }
  }

  private void command(Finding finding) {
    Estimate estimate = assessment.estimate();
    // A forecast has no versions.
    boolean adds =
        finding.remedy().action().equals(Remedy.ADD_DATA)
            && estimate != null
            && estimate.span() == null;
    Optional<String> remedy =
        adds
            ? Optional.of("trainyard dataset change DATASET --add MORE_ITEMS")
            : finding.remedy().command(run.runId());
    new AdvicePrinter(output, run).remedy(finding.remedy(), remedy.stream().toList());
  }

  private void details(Estimate estimate) {
    LabelKind kind = LabelType.kindOf(estimate.score().metric());
    LabelPresenter label = LabelPresenter.of(kind);
    String basis =
        "On " + label.basis(estimate) + (estimate.changed() == null ? "" : " of the changed data");
    List<ClassFigures> classes = assessment.classes();
    ForecastSpan span = estimate.span();
    if (span != null) {
      series(span);
      sentence(VerdictSentences.PLAIN.measured(estimate));
    } else if (classes.isEmpty()) {
      estimate
          .errorFigures(output.unicode() ? "R²" : "R2")
          .ifPresent(text -> sentence(basis + ": " + text + "."));
    } else if (classes.size() <= MAX_CLASSES) {
      table(basis + ":", classes, kind);
    } else {
      List<ClassFigures> weakest = weakest(classes);
      table(
          "%s, the %s of %s %s with the lowest recall:"
              .formatted(basis, weakest.size(), classes.size(), label.plural()),
          weakest,
          kind);
    }
    if (estimate.beatsBaseline()) {
      columns();
    }
    // On changed data, the scores of the members would contradict the verdict.
    MemberSentence.PLAIN
        .of(assessment)
        .filter(text -> estimate.changed() == null)
        .ifPresent(this::sentence);
  }

  private void series(ForecastSpan span) {
    SeriesSentences words = SeriesSentences.PLAIN;
    List<SeriesScore> all = assessment.series();
    if (all.size() < 2) {
      all.forEach(only -> words.total(only, span).ifPresent(this::sentence));
      return;
    }
    List<SeriesScore> worst = all.stream().limit(MAX_CLASSES).toList();
    boolean amounts =
        worst.stream().anyMatch(series -> series.total() != null || series.share() != null);
    int columns = amounts ? 5 : 3;
    List<String> titles = List.of("~SERIES", ">OFF BY", ">REPEATING", ">SHARE", ">COMING TOTAL");
    Table table = new Table(titles.subList(0, columns).toArray(String[]::new));
    for (SeriesScore series : worst) {
      table.row(words.cells(series).subList(0, columns).toArray(String[]::new));
    }
    String which =
        worst.size() < all.size()
            ? "The %d worst of %d series".formatted(worst.size(), all.size())
            : "Each series, the worst first" + (amounts ? " by its share" : "");
    sentence(which + ", with errors " + words.per(span.unit(), 1, null) + ":");
    output.print(table.fitted(WIDTH, "..."));
  }

  private static List<ClassFigures> weakest(List<ClassFigures> classes) {
    return classes.stream()
        .filter(figures -> figures.items() > 0)
        .sorted(Comparator.comparingDouble(figures -> (double) figures.correct() / figures.items()))
        .limit(MAX_CLASSES)
        .toList();
  }

  private void table(String title, List<ClassFigures> classes, LabelKind kind) {
    LabelPresenter label = LabelPresenter.of(kind);
    List<FigureColumn> figures = FigureColumn.of(kind);
    Stream<String> titles =
        figures.stream().map(column -> ">" + column.title().toUpperCase(Locale.ROOT));
    Table table = new Table(cells("~" + label.heading(), titles));
    FigureColumn.rows(classes, figures)
        .forEach(row -> table.row(cells(row.name(), row.cells().stream())));
    sentence(title);
    output.print(table.fitted(WIDTH, "..."));
    label.figuresNote().ifPresent(this::sentence);
  }

  private static String[] cells(String first, Stream<String> others) {
    return Stream.concat(Stream.of(first), others).toArray(String[]::new);
  }

  private void columns() {
    List<String> columns =
        assessment.importance().stream()
            .filter(ColumnImportance::matters)
            .limit(MAX_COLUMNS)
            .map(column -> Words.printable(column.column()))
            .toList();
    if (!columns.isEmpty()) {
      output.printSentence("Columns that matter most: " + String.join(", ", columns) + ".");
    }
  }

  private void sentence(String text) {
    output.printWrapped(text, 0);
  }
}
