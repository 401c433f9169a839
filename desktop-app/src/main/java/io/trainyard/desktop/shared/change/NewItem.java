package io.trainyard.desktop.shared.change;

import io.trainyard.client.Proposals;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/**
 * An item that is not in the dataset yet.
 *
 * @param answer null if no model was asked
 * @param cells of a row, or the beginning of a text; empty for an item that is drawn
 */
record NewItem(Subject subject, @Nullable ItemPrediction answer, Map<String, String> cells) {
  /** A class is worth naming unless the best one is more than so many times as probable. */
  private static final int MAX_RATIO_TO_BEST = 5;

  /** Items without a prediction come last. */
  static final Comparator<NewItem> MOST_USEFUL_FIRST =
      Comparator.comparing(NewItem::answer, Comparator.nullsLast(Proposals.MOST_DOUBTFUL_FIRST));

  static NewItem of(Subject subject) {
    return new NewItem(subject, null, Objects.requireNonNullElse(subject.cells(), Map.of()));
  }

  Review review(DatasetChanges changes) {
    boolean answered = answer != null && answer.error() == null;
    return new Review(
        changes, subject, null, answer != null && answered ? Proposals.label(answer) : null);
  }

  /** The file, and the row or recording within it. */
  String name() {
    return Stream.concat(
            subject.path().map(file -> String.valueOf(file.getFileName())).stream(),
            Stream.ofNullable(subject.item()))
        .collect(Collectors.joining(" · "));
  }

  /** The most probable class and a close second, or why there is no answer. */
  String remark(Translations texts) {
    if (answer == null || answer.error() != null) {
      return answer == null ? "" : Objects.requireNonNull(answer.error());
    }
    double least =
        answer.classes().isEmpty() ? 0 : answer.classes().get(0).probability() / MAX_RATIO_TO_BEST;
    Stream<String> best =
        answer.classes().stream()
            .limit(Proposals.TOP)
            .filter(probability -> probability.probability() >= least)
            .map(probability ->
                probability.label() + ": " + texts.formats().percent(probability.probability()));
    boolean unfamiliar = Boolean.TRUE.equals(answer.unfamiliar());
    return Stream.concat(
            best, Stream.of(texts.get("models.unfamiliar.short")).filter(any -> unfamiliar))
        .collect(Collectors.joining(" · "));
  }

  ListedItem listed(DatasetChanges changes) {
    Optional<DoubleFunction<Node>> drawing =
        subject
            .path()
            .filter(any -> cells.isEmpty() && !changes.kind().hasBoxes())
            .map(file -> side -> preview(changes, file, side));
    return new ListedItem(
        review(changes),
        name(),
        remark(changes.context().texts()),
        false,
        cells,
        drawing,
        List.of(),
        Optional.empty());
  }

  /** Returns a frame in which the drawing appears once the file is read. */
  private Node preview(DatasetChanges changes, Path file, double side) {
    PageContext context = changes.context();
    StackPane frame = new StackPane();

    RunningTask reading =
        context.start(
            BackgroundTask.unlisted(name(), changes.preview(file))
                .onSuccess(found ->
                    found.ifPresent(
                        drawing -> frame.getChildren().add(drawing.square(context.texts(), side))))
                .orLog("A new item is not drawn"));
    // It was only scrolled past.
    frame
        .sceneProperty()
        .addListener((o, before, now) -> {
          if (now == null) {
            reading.cancel();
          }
        });
    return frame;
  }
}
