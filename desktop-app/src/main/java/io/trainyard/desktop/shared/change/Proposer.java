package io.trainyard.desktop.shared.change;

import io.trainyard.client.ModelsClient;
import io.trainyard.client.Proposals;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.text.GapWords;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.desktop.kind.FileBatches;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.text.Translations;
import io.trainyard.system.file.PatientFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Asks a model about files without labels. Its calls block. */
record Proposer(ModelsClient models, String runId, DatasetView dataset, Translations texts) {
  private static final int TEXT_BYTES = 1000;

  /** What a file contains: the number of rows with their own label, and the items without one. */
  record Content(int labelled, List<NewItem> items) {
    /** Why the model could not read the file. */
    Optional<String> error() {
      return items.stream()
          .findFirst()
          .filter(first -> first.subject().item() == null)
          .map(NewItem::answer)
          .map(ItemPrediction::error);
    }
  }

  /** Passes on each file as soon as it is answered. A refused table does not stop the others. */
  void answer(List<Path> files, TaskProgressReporter progress, BiConsumer<Path, Content> found)
      throws IOException {
    Map<Boolean, List<Path>> byTable =
        files.stream()
            .collect(
                Collectors.partitioningBy(
                    file -> KindViews.of(dataset.kind()).isTable(file, dataset)));
    new FileBatches(
            batch ->
                models
                    .predictPictures(runId, batch, Invert.AUTO, Fit.AUTO, Proposals.TOP)
                    .predictions(),
            texts,
            FileBatches.BATCH)
        .answer(
            byTable.getOrDefault(false, List.of()),
            progress,
            (answers, fraction) ->
                answers.forEach((file, answer) -> found.accept(file, single(file, answer))));
    for (Path table : byTable.getOrDefault(true, List.of())) {
      try {
        found.accept(table, table(table, progress));
      } catch (TrainyardException e) {
        if (!FileBatches.blamesTheFile(e)) {
          throw e;
        }
        found.accept(table, single(table, FileBatches.refused(table, e, texts)));
      }
    }
  }

  private Content single(Path file, ItemPrediction answer) {
    Map<String, String> cells =
        answer.error() == null && !dataset.textColumns().isEmpty()
            ? Map.of(dataset.textColumns().get(0), beginning(file))
            : Map.of();
    return new Content(0, List.of(new NewItem(Subject.ofFile(file), answer, cells)));
  }

  private static String beginning(Path text) {
    try (InputStream in = Files.newInputStream(text)) {
      return new String(in.readNBytes(TEXT_BYTES), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Only the answer in CSV has the cells, and only that in JSON the second class. */
  private Content table(Path file, TaskProgressReporter progress) throws IOException {
    long modified = Files.getLastModifiedTime(file).toMillis();
    List<Map<String, String>> rows = rows(file, progress);
    Optional<String> column = KindViews.itemsOf(models.inputs(runId).preparation()).labelName();
    Predicate<Map<String, String>> labelled =
        row ->
            column
                .map(row::get)
                .filter(cell -> !GapWords.isNoLabel(cell, dataset.labels()))
                .isPresent();
    int count = (int) rows.stream().filter(labelled).count();
    // Beside rows with tags, an empty cell means an item without tags.
    LabelType label = LabelType.of(dataset);
    if (rows.isEmpty()
        || (count > 0
            && rows.stream().allMatch(row -> label.isLabel(column.map(row::get).orElse(""))))) {
      return new Content(rows.size(), List.of());
    }
    List<ItemPrediction> answers =
        models.predictTable(runId, file, Proposals.TOP, progress::reportBytes).predictions();
    if (answers.size() == 1 && column.isEmpty()) {
      return single(file, answers.get(0));
    }
    return new Content(
        count,
        IntStream.range(0, answers.size())
            .filter(at -> !labelled.test(rows.get(at)))
            .mapToObj(at ->
                new NewItem(
                    Subject.within(file, answers.get(at).item(), modified),
                    answers.get(at),
                    rows.get(at)))
            .toList());
  }

  /** The user's own cells, as the master has read them. */
  private List<Map<String, String>> rows(Path table, TaskProgressReporter progress)
      throws IOException {
    Path answers = Files.createTempFile("trainyard-answers", ".csv");
    try {
      models.predictTable(runId, table, answers, progress::reportBytes);
      try (BufferedReader reader = Files.newBufferedReader(answers)) {
        Iterator<List<String>> lines = Csv.rows(reader, ',');
        List<String> columns = lines.hasNext() ? lines.next() : List.of();
        List<Map<String, String>> rows = new ArrayList<>();
        lines.forEachRemaining(row -> rows.add(cells(columns, row)));
        return rows;
      }
    } finally {
      PatientFiles.delete(answers);
    }
  }

  private Map<String, String> cells(List<String> columns, List<String> row) {
    List<String> ofAnswer = LabelType.of(dataset).answerColumns(1);
    Map<String, String> cells = new LinkedHashMap<>();
    for (int at = 0; at < columns.size() - ofAnswer.size(); at++) {
      cells.put(Csv.withoutApostrophe(columns.get(at)), Csv.withoutApostrophe(row.get(at)));
    }
    return cells;
  }
}
