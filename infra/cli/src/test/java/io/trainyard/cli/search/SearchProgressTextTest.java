package io.trainyard.cli.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.ExampleSearches;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.Style;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SearchProgressTextTest {
  private static final String CLEAR_LINE = "\r\u001b[K";

  private final StringWriter out = new StringWriter();

  @Test
  void redrawsABarWithTheBestAccuracyTheRunningTrialsAndTheTimeLeft() {
    SearchProgressText text = new SearchProgressText(terminal(80), dataset -> dataset);

    text.changed(running(0));
    text.changed(running(2));

    assertThat(lastDrawn())
        .isEqualTo(
            "2/8 trials [####..........]  25 %  best validation 91.40 %  0 running  ETA 3:00")
        .hasSizeLessThan(80);
    assertThat(out.toString()).contains("RUNNING: all 3 trials have ended\n");
  }

  @Test
  void tableOfTrialsFitsTheTerminalWithManyHyperparameters() {
    Map<String, Object> settings = new LinkedHashMap<>();
    settings.put("learningRate", 0.00142);
    settings.put("units", List.of(512, 256));
    settings.put("weightDecay", 0.001);
    settings.put("warmupEpochs", 1.5);
    TrialView trial =
        new TrialView(
            7,
            "r-0d5e8b17c2a94f63",
            RunState.RUNNING,
            "",
            settings,
            3,
            0.914,
            null,
            null,
            null,
            null,
            null);

    List<String> lines = TrialTable.lines(List.of(trial), ScoreMetric.ACCURACY, null, terminal(80));

    assertThat(lines)
        .containsExactly(
            "TRIAL  RUN         STATE    EPOCHS  VAL. ACCURACY  HYPERPARAMETERS",
            "    7  r-0d5e8b17  RUNNING       3        91.40 %  learning rate 0.00142; uni...");
  }

  @Test
  void tableOfTrialsNamesTheMetricOfTheSearch() {
    TrialView trial =
        new TrialView(
            1, "r-1", RunState.QUEUED, "", Map.of(), 0, null, null, null, null, null, null);

    assertThat(TrialTable.lines(List.of(trial), ScoreMetric.LOSS, null, terminal(80)))
        .containsExactly(
            "TRIAL  RUN  STATE   EPOCHS  VAL. LOSS", "    1  r-1  QUEUED       0          -");
  }

  private static SearchView running(int ended) {
    SearchView like = ExampleSearches.finished();
    return new SearchView(
        like.searchId(),
        like.name(),
        SearchState.RUNNING,
        like.reason(),
        like.model(),
        like.dataset(),
        like.method(),
        like.space(),
        8,
        null,
        like.epochs(),
        like.submittedAt(),
        null,
        ended + 1,
        ended,
        like.epochsTrained(),
        60,
        like.bestRunId(),
        like.bestAccuracy(),
        null,
        like.command(),
        like.trials(),
        null,
        null,
        null,
        List.of(),
        null,
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private String lastDrawn() {
    String all = out.toString();
    return all.substring(all.lastIndexOf(CLEAR_LINE) + CLEAR_LINE.length());
  }

  private TerminalOutput terminal(int width) {
    PrintWriter writer = new PrintWriter(out, true);
    Console console =
        new Console(Map.of(), writer, writer, new BufferedReader(Reader.nullReader()), true);
    return new TerminalOutput(console, true, false, Style.PLAIN, () -> width);
  }
}
