package io.trainyard.cli.predict;

import io.trainyard.cli.command.UsageException;
import io.trainyard.client.ModelsClient;
import io.trainyard.client.Proposals;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.contract.model.PredictionList;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Asks a model for proposals and saves them as CSV. A row of a table keeps its cells, without which
 * nobody could check its label. For one thread.
 */
final class ProposalTable {

  private static final List<String> COLUMNS = List.of("file", "item", "label", "doubt");

  private record Line(Path file, String item, ItemPrediction answer, Map<String, String> cells) {}

  private final ModelsClient models;
  private final String run;
  private final Path target;
  private final List<Line> lines = new ArrayList<>();
  private final Set<String> ownColumns = new LinkedHashSet<>();
  private final FailedFiles failed = new FailedFiles();

  ProposalTable(ModelsClient models, String run, Path target) {
    this.models = models;
    this.run = run;
    this.target = target;
  }

  FailedFiles failed() {
    return failed;
  }

  /** Each of these files is one item. */
  void addFiles(List<Path> files) {
    int step = ItemClassifier.PICTURES_PER_REQUEST;
    for (int start = 0; start < files.size(); start += step) {
      List<Path> some = files.subList(start, Math.min(files.size(), start + step));
      PredictionList answers =
          models.predictPictures(run, some, Invert.AUTO, Fit.AUTO, Proposals.TOP);
      for (int i = 0; i < some.size(); i++) {
        add(new Line(some.get(i), "", answers.predictions().get(i), Map.of()));
      }
    }
  }

  /** Asks twice: only the answer in JSON names the items, and only that in CSV has their cells. */
  void addTable(Path table, LabelType label) {
    PredictionList answers = models.predictTable(run, table, Proposals.TOP, TransferProgress.NONE);
    TableClassifier.withTemporaryFile(csv -> {
      models.predictTable(run, table, csv, TransferProgress.NONE);
      try (BufferedReader reader = Files.newBufferedReader(csv)) {
        Iterator<List<String>> rows = Csv.rows(reader, ',');
        List<String> names = rows.next();
        for (ItemPrediction answer : answers.predictions()) {
          add(new Line(table, answer.item(), answer, cells(names, rows.next(), label)));
        }
        return 0;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  private static Map<String, String> cells(List<String> names, List<String> row, LabelType label) {
    int ofAnswer = label.answerColumns(1).size();
    Map<String, String> cells = new LinkedHashMap<>();
    for (int i = 0; i < names.size() - ofAnswer; i++) {
      boolean taken = COLUMNS.contains(names.get(i).toLowerCase(Locale.ROOT));
      cells.put(names.get(i) + (taken ? "_2" : ""), row.get(i));
    }
    return cells;
  }

  private void add(Line line) {
    String error = line.answer().error();
    if (error == null) {
      lines.add(line);
      ownColumns.addAll(line.cells().keySet());
    } else {
      failed.add(line.file(), line.item().isEmpty() ? error : "row " + line.item() + ": " + error);
    }
  }

  /** Returns the number of proposals. */
  int save() {
    lines.sort(Comparator.comparing(Line::answer, Proposals.MOST_DOUBTFUL_FIRST));
    try (Writer out = Files.newBufferedWriter(target)) {
      // Without the byte order mark, Excel garbles the names of files and classes.
      out.write(TextEncoding.BYTE_ORDER_MARK);
      out.write(
          Csv.lineWithoutFormulas(Stream.concat(COLUMNS.stream(), ownColumns.stream()).toList()));
      for (Line line : lines) {
        out.write(Csv.lineWithoutFormulas(row(line)));
      }
    } catch (IOException e) {
      throw new UsageException("\"" + target + "\" cannot be written: " + e.getMessage() + ".", e);
    }
    return lines.size();
  }

  private List<String> row(Line line) {
    Path file = line.file().toAbsolutePath().normalize();
    Path folder = target.toAbsolutePath().resolve("..").normalize();
    Stream<String> first =
        Stream.of(
            (file.startsWith(folder) && !file.equals(folder) ? folder.relativize(file) : file)
                .toString(),
            line.item(),
            Proposals.label(line.answer()),
            String.format(Locale.ROOT, "%.3f", Proposals.doubt(line.answer())));
    return Stream.concat(
            first, ownColumns.stream().map(name -> line.cells().getOrDefault(name, "")))
        .toList();
  }
}
