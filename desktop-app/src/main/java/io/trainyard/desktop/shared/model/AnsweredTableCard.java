package io.trainyard.desktop.shared.model;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.internal.label.AnsweredTable;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2MZ;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a model answer a whole file, and shows the first rows. All answers wait in a temporary file
 * until they are saved or closed.
 */
final class AnsweredTableCard extends TitledCard {
  private static final Logger LOG = LoggerFactory.getLogger(AnsweredTableCard.class);
  private static final int MAX_NOTES = 3;

  private final PageContext context;
  private final Translations texts;
  private final ModelApi api;
  private final Label summary = LabelFactory.wrapped("", "answer-hint");
  private final Label notes = LabelFactory.optional("caption");
  private final Button save;
  private final AnsweredRowsView rows;
  private final VBox head = new VBox(2);
  private final StackPane body = new StackPane();
  private @Nullable RunningTask task;
  private @Nullable Path answers;
  private boolean ownHistory;

  /** The drawing is that of the file's only item. */
  private record Answers(AnsweredTable table, Optional<ItemDrawing> drawing) {}

  AnsweredTableCard(PageContext context, ModelApi api, Runnable close) {
    super(context.texts().get("models.file.answers"));
    this.context = context;
    this.texts = context.texts();
    this.api = api;
    this.rows = new AnsweredRowsView(texts);
    this.save = Buttons.primary(Material2MZ.SAVE_ALT, texts.get("models.file.save"), () -> {});
    save.getStyleClass().add("small");
    VBox.setVgrow(body, Priority.ALWAYS);
    getChildren().addAll(head, body);
    withAction(save)
        .withAction(Buttons.icon(Material2AL.CLOSE, texts.get("models.file.close"), close));
    getStyleClass().add("file-answers");
  }

  /** Says that these files are being answered. */
  void reset(ModelRow model, List<Path> files) {
    ownHistory = files.isEmpty();
    note()
        .setText(
            files.size() == 1 ? files.get(0).getFileName() + " · " + model.name() : model.name());
    summary.setText(texts.get(model.encoder() == null ? "models.asking" : "models.askingEncoder"));
    summary.getStyleClass().remove("wrong");
    notes.setText("");
    rows.getItems().clear();
    head.getChildren().setAll(summary, notes);
    body.getChildren().clear();
    save.setDisable(true);
  }

  void showProblem(String sentence) {
    summary.setText(sentence);
    summary.getStyleClass().add("wrong");
  }

  void start(ModelRow model, ModelDetails details, Path file, Consumer<Exception> failed) {
    RunningTask started =
        context.start(
            BackgroundTask.of(
                    texts.get("models.sorting", model.name()),
                    progress -> withDrawing(answer(model, file, progress), details, file))
                .onSuccess(found -> show(found, model, details, file))
                .onFailure(failed));
    task = started;
    // The status bar can cancel it, too.
    started.onEnd(() -> {
      if (started.isCancelled() && started.equals(task)) {
        summary.setText(texts.get("models.file.cancelled"));
      }
    });
  }

  private AnsweredTable answer(ModelRow model, Path file, TaskProgressReporter progress)
      throws IOException {
    Path answers = Files.createTempFile("trainyard-answers", ".csv");
    answers.toFile().deleteOnExit();
    return AnsweredTable.read(
        answers,
        api.predictFile(model.runId(), file, answers, progress::reportBytes),
        AnsweredRowsView.MAX_ROWS);
  }

  private static Answers withDrawing(AnsweredTable table, ModelDetails details, Path file)
      throws IOException {
    return new Answers(table, isOne(table) ? details.items().drawing(file) : Optional.empty());
  }

  private static boolean isOne(AnsweredTable table) {
    return table.total() == 1 && table.unanswered() == 0;
  }

  /** One answer stands out, above its item if that can be drawn. */
  private void showItems(Answers found, ModelDetails details) {
    AnsweredTable table = found.table();
    rows.show(table, details);
    body.getChildren().setAll(found.drawing().map(item -> item.large(texts)).orElse(rows));
    if (isOne(table) && !details.containsHistory()) {
      head.getChildren().set(0, rows.firstAnswer(table, details));
      if (table.unfamiliar() > 0) {
        head.getChildren()
            .add(1, LabelFactory.wrapped(texts.sentences().get("unfamiliar.item"), "warning-text"));
      }
    }
  }

  private void show(Answers found, ModelRow model, ModelDetails details, Path source) {
    AnsweredTable table = found.table();
    answers = table.file();
    summary.setText(summary(table));
    List<String> sentences =
        table.notes().stream()
            // The summary has this count, in the language of the window.
            .filter(note -> !countsUnfamiliarItems(note))
            .map(texts.importNotes()::of)
            .toList();
    notes.setText(
        String.join("\n", sentences.subList(0, Math.min(MAX_NOTES, sentences.size())))
            + (sentences.size() > MAX_NOTES ? " …" : ""));
    notes.setTooltip(new Tooltip(String.join("\n", sentences)));
    showItems(found, details);
    save.setDisable(false);
    AnswerSaving saving = new AnswerSaving(context);
    AnswerSaving.Content content = destination -> copy(table.file(), destination);
    save.setOnAction(
        ownHistory
            ? event -> saving.saveForecast(this, model.name(), content)
            : event -> saving.save(this, source, content));
  }

  private static boolean countsUnfamiliarItems(String sentence) {
    return ImportNote.find(sentence)
        .map(ImportNote.Found::note)
        .filter(note -> note == ImportNote.ITEM_UNFAMILIAR || note == ImportNote.ITEMS_UNFAMILIAR)
        .isPresent();
  }

  /** Files.copy would give the destination the narrow rights of a temporary file. */
  private static void copy(Path answers, Path destination) throws IOException {
    try (InputStream in = Files.newInputStream(answers);
        OutputStream out = Files.newOutputStream(destination)) {
      in.transferTo(out);
    }
  }

  private String summary(AnsweredTable table) {
    return Stream.of(
            texts.get("models.file.count", table.total() - table.unanswered()),
            table.unanswered() > 0 ? texts.get("models.file.unanswered", table.unanswered()) : "",
            table.unfamiliar() > 0 ? texts.get("models.file.unfamiliar", table.unfamiliar()) : "",
            table.total() > table.first().size()
                ? texts.get("models.file.first", table.first().size())
                : "")
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(" · "));
  }

  void stop() {
    RunningTask running = task;
    task = null;
    if (running != null) {
      running.cancel();
    }
    if (answers != null && !answers.toFile().delete()) {
      LOG.atDebug().addKeyValue("file", answers).log("Answers stay until the program ends");
    }
    answers = null;
  }
}
