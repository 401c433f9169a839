package io.trainyard.cli.run;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.cli.text.TimeFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.facts.Fact;
import io.trainyard.contract.internal.facts.RunFacts;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.telemetry.LogLine;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints the state of a run, its {@link RunFacts}, its confusion matrix and its attempts.
 *
 * @param dataset the name of its dataset
 * @param assessment null without a result
 */
record RunDetailsPrinter(
    RunView run,
    TerminalOutput terminal,
    TimeFormat timeFormat,
    String dataset,
    @Nullable Assessment assessment) {
  private static final int LABEL_WIDTH = 12;
  private static final int MAX_CLASSES_IN_MATRIX = 20;

  /** A user's names can be longer than the column of labels, and must keep their case. */
  private static final Map<RunFacts.Group, String> NAMED_BY_SCRIPT =
      Map.of(
          RunFacts.Group.SETTINGS,
          "config",
          RunFacts.Group.SCORES,
          "latest",
          RunFacts.Group.FILES,
          "files");

  void print() {
    terminal.printField(
        "state", LABEL_WIDTH, RunText.state(run.state(), run.reason(), terminal.style()));
    RunError error = run.error();
    if (error != null) {
      line(
          "error",
          error.code() + (error.message().equals(run.reason()) ? "" : ": " + error.message()));
    }
    facts();
    RunResult result = run.result();
    if (result != null && assessment != null) {
      confusion(assessment, result);
    }
    attempts();
    lastLines();
  }

  /** The settings share one line, so that the verdict above them stays on the screen. */
  private void facts() {
    RunFacts facts = new RunFacts(run, Sentences.PLAIN, timeFormat::full, dataset, null, List.of());
    for (RunFacts.Group group : RunFacts.Group.values()) {
      if (group == RunFacts.Group.SETTINGS && run.script() == null) {
        line(
            facts.title(group),
            facts.of(group).stream()
                .map(fact -> fact.label().toLowerCase(Locale.ROOT) + " " + fact.value())
                .collect(Collectors.joining("; ")));
      } else if (run.script() != null && NAMED_BY_SCRIPT.containsKey(group)) {
        List<Fact> named = facts.of(group);
        for (int i = 0; i < named.size(); i++) {
          line(
              i == 0 ? Objects.requireNonNull(NAMED_BY_SCRIPT.get(group)) : "",
              named.get(i).label() + ": " + named.get(i).value());
        }
      } else {
        facts
            .of(group)
            .forEach(fact -> fact.value().lines().forEach(text -> line(fact.label(), text)));
      }
    }
  }

  private void line(String label, String value) {
    terminal.printField(label.toLowerCase(Locale.ROOT), LABEL_WIDTH, Words.safe(value));
  }

  private void confusion(Assessment of, RunResult result) {
    Optional<List<List<Integer>>> ofVerdict = of.confusionMatrix();
    List<List<Integer>> counts = ofVerdict.orElse(result.confusion());
    if (counts.isEmpty() || counts.size() > MAX_CLASSES_IN_MATRIX) {
      return;
    }
    terminal.print("");
    terminal.print(
        (ofVerdict.isPresent() ? "Held-out" : "Test")
            + " items by actual class (rows) and predicted class (columns):");
    terminal.print(matrix(counts, of.classes().stream().map(ClassFigures::name).toList()));
  }

  /** The columns have only the numbers of the classes, so that the table stays narrow. */
  private static Table matrix(List<List<Integer>> counts, List<String> names) {
    Table table =
        new Table(cells("ACTUAL", IntStream.range(0, counts.size()).mapToObj(i -> ">" + i)));
    for (int actual = 0; actual < counts.size(); actual++) {
      String number = Integer.toString(actual);
      boolean named = actual < names.size() && !names.get(actual).equals(number);
      table.row(
          cells(
              named ? number + " " + names.get(actual) : number,
              counts.get(actual).stream().map(String::valueOf)));
    }
    return table;
  }

  private static String[] cells(String first, Stream<String> others) {
    return Stream.concat(Stream.of(first), others).toArray(String[]::new);
  }

  private void attempts() {
    if (run.attempts().isEmpty() || run.script() != null) {
      return;
    }
    Table table =
        new Table(
            ">ATTEMPT",
            "WORKER",
            "OUTCOME",
            ">FROM",
            ">TO",
            "ASSIGNED",
            "STARTED",
            "ENDED",
            "REASON");
    for (AttemptView attempt : run.attempts()) {
      table.row(
          Integer.toString(attempt.number()),
          Objects.toString(attempt.worker(), "-"),
          attempt.outcome(),
          iteration(attempt.resumedFrom()),
          attempt.isSetAside() ? "set aside" : iteration(attempt.lastIteration()),
          timeFormat.time(attempt.openedAt()),
          time(attempt.startedAt()),
          time(attempt.endedAt()),
          Objects.toString(attempt.why(), "-"));
    }
    terminal.print("");
    terminal.print("Attempts, with their first and last iterations:");
    terminal.print(table);
  }

  private void lastLines() {
    RunError error = run.error();
    List<LogLine> lines = error == null ? null : error.lastLines();
    if (lines == null || lines.isEmpty()) {
      return;
    }
    terminal.print("");
    terminal.print("Last log lines of the last attempt:");
    lines.forEach(line -> terminal.print(LogView.line(timeFormat, line, null)));
  }

  private static String iteration(@Nullable Long number) {
    return number == null ? "-" : QuantityFormat.count(number);
  }

  private String time(@Nullable Instant at) {
    return at == null ? "-" : timeFormat.time(at);
  }
}
