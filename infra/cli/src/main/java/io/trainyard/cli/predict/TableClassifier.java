package io.trainyard.cli.predict;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.FileToClassify;
import io.trainyard.client.ModelsClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.forecast.ForecastTotal;
import io.trainyard.contract.internal.label.AnsweredTable;
import io.trainyard.contract.internal.text.SeriesSentences;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Asks a model about the rows of tables, and shows or saves its answers. */
record TableClassifier(
    ModelsClient models, String run, TerminalOutput terminal, boolean json, boolean strict) {

  /**
   * Classifies the rows of a table.
   *
   * @param top how many classes to print for each row as JSON
   * @param output the CSV file to write; null to print
   * @return how many rows have an error of their own; only counted for JSON and in strict mode
   */
  int classify(Path table, int top, @Nullable Path output) {
    if (output != null) {
      boolean remarks = !isForecast();
      save(remarks ? models.withRemarks().withProbabilities() : models, table, output);
      return strict && remarks ? (int) read(output).unanswered() : 0;
    }
    return json ? printJson(table, top) : withTemporaryFile(answers -> printTable(table, answers));
  }

  /** Classifies a folder of files with a table that lists them; empty if there is no such table. */
  OptionalInt listed(List<Path> given, int top, @Nullable Path output) {
    try {
      return FileToClassify.folderWithTable(given).stream()
          .mapToInt(folder ->
              new TableClassifier(models, run, terminal, json, true).classify(folder, top, output))
          .findFirst();
    } catch (TrainyardException e) {
      if (!FileToClassify.listsNone(e)) {
        throw e;
      }
      return OptionalInt.empty();
    }
  }

  /** Forecasts without a table: an empty one stands for the history that the model contains. */
  int forecast(int top, @Nullable Path output) {
    if (!isForecast()) {
      throw new UsageException("Give a FILE|FOLDER with the items, or --text.");
    }
    return withTemporaryFile(empty -> classify(empty, top, output));
  }

  static int withTemporaryFile(ToIntFunction<Path> work) {
    try {
      Path file = Files.createTempFile("trainyard-predictions", ".csv");
      try {
        return work.applyAsInt(file);
      } finally {
        PatientFiles.delete(file);
      }
    } catch (IOException e) {
      throw new LocalClusterException(
          "A temporary file cannot be used: " + e.getMessage() + ".", e);
    }
  }

  /** The rows of a forecast are future times, about which there is nothing to remark. */
  private boolean isForecast() {
    Preparation preparation = models.inputs(run).preparation();
    return preparation != null && preparation.containsHistory();
  }

  private void save(ModelsClient asked, Path table, Path output) {
    PredictionList summary = download(asked, table, output);
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("file", output.toString());
    result.put("notes", summary.notes());
    List<String> text =
        new ArrayList<>(List.of(terminal.style().dim(PredictionText.modelOf(summary))));
    if (!summary.totals().isEmpty()) {
      result.put("totals", summary.totals());
    }
    text.addAll(totals(summary));
    summary.notes().forEach(note -> text.add(Words.safe(note)));
    text.add("The predictions are in " + Words.safe(output.toString()) + ".");
    terminal.printResult(json, result, text);
  }

  private int printTable(Path table, Path answers) {
    PredictionList summary = download(models.withRemarks(), table, answers);
    terminal.print(terminal.style().dim(PredictionText.modelOf(summary)));
    AnsweredRows rows = new AnsweredRows(read(answers));
    terminal.print(terminal.fit(rows.toTable(models.inputs(run))));
    rows.more().ifPresent(terminal::print);
    totals(summary).forEach(terminal::print);
    rows.remarks().forEach(remark -> terminal.print(Words.safe(remark)));
    summary.notes().forEach(note -> terminal.print(Words.safe(note)));
    return strict ? (int) rows.answers().unanswered() : 0;
  }

  private static List<String> totals(PredictionList summary) {
    List<String> lines = new ArrayList<>();
    for (ForecastTotal total : summary.totals()) {
      lines.add(
          Words.safe(
              "Total of %s over the steps from %s to %s: %s"
                  .formatted(
                      total.name(),
                      total.from(),
                      total.to(),
                      SeriesSentences.PLAIN.range(total.number()))));
    }
    if (lines.size() >= PredictionList.TOTALS_IN_HEADER) {
      lines.add("`--totals -o totals.csv` saves the totals of all series.");
    }
    return lines;
  }

  private static AnsweredTable read(Path answers) {
    try {
      return AnsweredTable.read(answers, List.of(), AnsweredRows.SHOWN_ROWS);
    } catch (IOException e) {
      throw new LocalClusterException("The answers cannot be read: " + e.getMessage() + ".", e);
    }
  }

  private PredictionList download(ModelsClient asked, Path table, Path target) {
    try (TransferProgressLine line = progress()) {
      return asked.predictTable(run, table, target, line);
    }
  }

  private int printJson(Path table, int top) {
    PredictionList answer = predictions(table, top);
    answer.notes().forEach(note -> terminal.notice(Words.safe(note)));
    PredictionJsonLines lines = new PredictionJsonLines(terminal, top);
    int failures = 0;
    for (int i = 0; i < answer.predictions().size(); i++) {
      ItemPrediction row = answer.predictions().get(i);
      if (row.error() == null) {
        lines.print(table, i + 1, answer.single(i));
      } else {
        failures++;
        lines.failed(table, "row " + row.item() + ": " + row.error());
      }
    }
    return failures;
  }

  private PredictionList predictions(Path table, int top) {
    try {
      return models.predictTable(run, table, top, progress());
    } catch (TrainyardException e) {
      if (!"Accept".equals(e.problem().field())) {
        throw e;
      }
      throw new UsageException(
          "\"%s\" has more than %s rows, which is too much for --json. Use --output instead."
              .formatted(table, QuantityFormat.count(PredictionList.MAX_PREDICTIONS)),
          e);
    }
  }

  private TransferProgressLine progress() {
    return new TransferProgressLine(
        terminal, !json, "Uploading", "The master answers the rows ...");
  }
}
