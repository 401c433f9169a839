package io.trainyard.cli.run;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.cli.text.Table;
import io.trainyard.cli.text.TimeFormat;
import io.trainyard.client.DatasetNames;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.facts.RunFacts;
import io.trainyard.contract.internal.facts.ScriptFacts;
import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.internal.runs.RunField.Fact;
import io.trainyard.contract.internal.runs.RunField.Setting;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.EncodingProgress;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table of runs, in which a search can stand for its trials. */
record RunTable(List<Row> rows, DatasetNames datasets, List<RunField> fields) {
  /** The facts that need no further column. */
  static final Set<RunField> USUAL =
      Set.of(
          Fact.NAME,
          Fact.MODEL,
          Fact.DATASET,
          Fact.STATE,
          Fact.SUBMITTED,
          Fact.PRIORITY,
          Fact.OWNER);

  private static final int PRIORITY_COLUMN = 4;

  record Row(
      Instant submittedAt,
      int priority,
      @Nullable String submittedBy,
      List<String> cells,
      List<String> values) {}

  static RunTable of(List<RunView> runs, DatasetNames datasets, List<RunField> fields) {
    return new RunTable(
        runs.stream().map(run -> row(run, datasets, fields)).toList(), datasets, fields);
  }

  /** Inserts the searches into a list that is sorted by the time of submission. */
  RunTable with(List<SearchView> searches, boolean newestFirst, int limit) {
    if (searches.isEmpty()) {
      return this;
    }
    Comparator<Row> oldestFirst = Comparator.comparing(Row::submittedAt);
    return new RunTable(
        Stream.concat(rows.stream(), searches.stream().map(this::row))
            .sorted(newestFirst ? oldestFirst.reversed() : oldestFirst)
            .limit(limit)
            .toList(),
        datasets,
        fields);
  }

  int size() {
    return rows.size();
  }

  /** The table has a column for priorities only if a run has another priority than 0. */
  Table table(TimeFormat timeFormat, boolean narrow) {
    boolean priorities = rows.stream().anyMatch(row -> row.priority() != 0);
    List<String> titles =
        new ArrayList<>(List.of("RUN", "~NAME", "MODEL", "~DATASET", "STATE", "~PROGRESS"));
    fields.forEach(field ->
        titles.add("~" + Words.printable(field.id().replaceFirst("^(last:|config\\.)", ""))));
    titles.add(narrow ? "AGE" : "SUBMITTED");
    if (priorities) {
      titles.add(PRIORITY_COLUMN, ">PRIORITY");
    }
    Table table = new Table(titles.toArray(String[]::new));
    for (Row row : rows) {
      List<String> cells = new ArrayList<>(row.cells());
      cells.addAll(row.values());
      Instant submitted = row.submittedAt();
      cells.add(
          narrow
              ? timeFormat.age(submitted)
              : timeFormat.ago(submitted) + ", " + timeFormat.time(submitted));
      if (priorities) {
        cells.add(PRIORITY_COLUMN, Integer.toString(row.priority()));
      }
      table.row(cells.toArray(String[]::new));
    }
    return table.withPeople(rows, Row::submittedBy);
  }

  private Row row(SearchView search) {
    String name = search.name();
    String trials = "search, " + search.endedTrials() + "/" + search.runs() + " trials";
    return new Row(
        search.submittedAt(),
        0,
        search.submittedBy(),
        List.of(
            search.searchId(),
            name == null ? "-" : name,
            ModelNames.PLAIN.of(search),
            search.dataset().isEmpty() ? "-" : datasets.of(search.dataset(), null),
            search.state().name(),
            trials + best(search)),
        Collections.nCopies(fields.size(), "-"));
  }

  private static String best(SearchView search) {
    SearchGoal goal = search.goal();
    if (goal != null && search.bestValue() != null) {
      return ", best " + goal.metric() + " " + SearchGoal.text(search.bestValue());
    }
    Score best = search.bestScore();
    return best == null ? "" : ", best validation " + ScoreText.value(best);
  }

  private static Row row(RunView run, DatasetNames datasets, List<RunField> fields) {
    String name = run.name();
    String progress = progress(run);
    if (run.archived()) {
      progress = progress.equals("-") ? "archived" : progress + ", archived";
    }
    return new Row(
        run.submittedAt(),
        run.priority(),
        run.submittedBy(),
        List.of(
            run.runId(),
            name == null ? "-" : name,
            ModelNames.PLAIN.of(run),
            datasets.of(run).isEmpty() ? "-" : datasets.of(run),
            run.state().name(),
            progress),
        fields.stream().map(field -> cell(field, run)).toList());
  }

  private static String cell(RunField field, RunView run) {
    return switch (field.valueOf(run)) {
      case null -> "-";
      case Double number when !(field instanceof Setting) ->
          ScriptFacts.value(number, Sentences.PLAIN);
      case Object value -> Words.printable(RunFacts.settingValue(value, Sentences.PLAIN));
    };
  }

  private static String score(RunResult result) {
    Estimate estimate = result.estimate();
    if (estimate == null) {
      return ScoreText.value(result.testScore())
          + " "
          + ScoreText.name(result.testScore().metric());
    }
    VerdictSentences words = VerdictSentences.PLAIN;
    return words
        .rareFigure(estimate)
        .orElse(words.figure(estimate) + " " + ScoreText.name(estimate.score().metric()));
  }

  private static String progress(RunView run, ScriptSummary summary) {
    CodedReason reason = run.codedReason();
    if (reason != null && reason.code().equals(ReasonCode.SCRIPT_NO_CONTACT.name())) {
      return "no contact";
    }
    return summary.latest().entrySet().stream()
        .findFirst()
        .map(first ->
            "step %s, %s %s"
                .formatted(
                    QuantityFormat.count(summary.step()),
                    first.getKey(),
                    ScriptFacts.value(first.getValue(), Sentences.PLAIN)))
        .orElse("-");
  }

  private static String progress(RunView run) {
    if (run.script() != null && run.state() != RunState.QUEUED) {
      return progress(run, run.script().summary());
    }
    RunResult result = run.result();
    if (result != null) {
      return score(result);
    }
    RunProgress progress = run.progress();
    if (progress != null && !run.state().isTerminal()) {
      String attempt = run.attempt() > 1 ? ", attempt " + run.attempt() : "";
      EncodingProgress encoding = progress.encoding();
      if (encoding != null) {
        return "encoding " + encoding.items() + "/" + encoding.totalItems() + attempt;
      }
      return "epoch " + progress.epoch() + "/" + progress.epochs() + attempt;
    }
    Checkpoint saved = run.checkpoint();
    if (run.state() == RunState.PAUSED && saved != null) {
      return "at iteration " + QuantityFormat.count(saved.iteration());
    }
    return run.state() == RunState.QUEUED ? run.reason() : "-";
  }
}
