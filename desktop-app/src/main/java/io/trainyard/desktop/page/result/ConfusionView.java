package io.trainyard.desktop.page.result;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.AssessedItem.Place;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ConfusionCell;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.change.DatasetChanges;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ThemePalette;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/**
 * The confusion matrix of a run, and beside it some items of the selected cell. It counts the items
 * of the verdict or, if the assessment has no matrix, the test items. Use it on the JavaFX thread.
 */
final class ConfusionView extends HBox {
  private static final double PART_WIDTH = 360;
  private static final double MAX_CELL_HEIGHT = 90;

  private static final String TEST = "test";

  private final PageContext context;
  private final Translations texts;
  private final ConfusionMatrixView matrix;
  private final AssessedItemsView items;
  private String runId = "";
  private String dataset = "";
  private List<ConfusionCell> cells = List.of();
  private int requests;

  ConfusionView(DatasetChanges changes) {
    super(24);
    this.context = changes.context();
    this.texts = context.texts();
    this.matrix = new ConfusionMatrixView(texts, this::loadItems);
    this.items = new AssessedItemsView(changes, texts.get("run.confusion"));
    for (Region part : List.of(matrix, items)) {
      part.setPrefWidth(PART_WIDTH);
      setHgrow(part, Priority.ALWAYS);
      getChildren().add(part);
    }
    restyle();
    context.activeTheme().theme().addListener((p, before, now) -> restyle());
  }

  private void restyle() {
    ThemePalette palette = context.activeTheme().palette();
    matrix.colours(palette.colour("success"), palette.colour("danger"));
  }

  /** Returns whether there is a matrix. */
  boolean show(RunView run, Assessment assessment) {
    Optional<List<List<Integer>>> ofVerdict = assessment.confusionMatrix();
    List<List<Integer>> counts = ofVerdict.orElse(Objects.requireNonNull(run.result()).confusion());
    long counted = counts.stream().flatMap(List::stream).mapToLong(Integer::longValue).sum();
    runId = run.runId();
    dataset = Objects.requireNonNullElse(run.datasetId(), run.dataset());
    cells = ofVerdict.isPresent() ? assessment.confusion() : List.of();
    requests++;
    String hint = cells.isEmpty() ? "run.confusion.ofTest" : "run.confusion.ofVerdict";
    items.show(texts.get(hint, counted) + " " + texts.get("run.confusion.hint"), List.of());
    matrix.setMaxHeight(MAX_CELL_HEIGHT * counts.size());
    matrix.show(counts);
    matrix.showNames(assessment.classes().stream().map(ClassFigures::name).toList());
    return !counts.isEmpty();
  }

  private void loadItems(int actual, int predicted, String cell) {
    String from = dataset;
    Supplier<List<Place>> places = places(actual, predicted);
    String answer = matrix.nameOf(predicted);
    int request = ++requests;
    items.show(texts.get("run.confusion.loading", cell), List.of());
    context.start(
        BackgroundTask.unlisted(cell, progress -> find(from, places.get(), answer))
            .onSuccess((List<AssessedItem> found) -> answer(request, cell, found))
            .onFailure(
                failure ->
                    answer(request, FailureMessage.of(texts, failure).happened(), List.of())));
  }

  /** The supplier may block. */
  private Supplier<List<Place>> places(int actual, int predicted) {
    String run = runId;
    if (cells.isEmpty()) {
      return () ->
          client().models().testItems(run, actual, predicted).positions().stream()
              .map(index -> new Place(TEST, index, null))
              .toList();
    }
    List<Place> examples =
        cells.stream()
            .filter(cell -> cell.actual() == actual && cell.predicted() == predicted)
            .flatMap(cell -> cell.examples().stream())
            .toList();
    return () -> examples;
  }

  /** Only items that are asked for by position have their file names and cells. */
  private List<AssessedItem> find(String from, List<Place> places, String answer) {
    List<AssessedItem> found = new ArrayList<>();
    for (String split : places.stream().map(Place::split).distinct().toList()) {
      List<Long> positions =
          places.stream().filter(place -> place.split().equals(split)).map(Place::index).toList();
      List<ItemSample> whole = client().datasets().items(from, split, positions).samples();
      for (int i = 0; i < whole.size(); i++) {
        Place place = new Place(split, positions.get(i), whole.get(i));
        found.add(new AssessedItem(place, whole.get(i).label(), answer, null, List.of()));
      }
    }
    return found;
  }

  private TrainyardClient client() {
    return context.connection().client();
  }

  /** The user may have selected another cell meanwhile. */
  private void answer(int request, String sentence, List<AssessedItem> found) {
    if (request == requests) {
      items.show(sentence, found);
    }
  }
}
