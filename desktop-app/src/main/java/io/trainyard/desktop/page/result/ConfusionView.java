package io.trainyard.desktop.page.result;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ThemePalette;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/**
 * The confusion matrix of a run, and beside it the test items behind the selected cell. Use it on
 * the JavaFX thread.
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
  private int requests;

  ConfusionView(PageContext context) {
    super(24);
    this.context = context;
    this.texts = context.texts();
    this.matrix = new ConfusionMatrixView(texts, this::loadItems);
    this.items = new AssessedItemsView(texts, texts.get("run.confusion"));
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

  void show(String run, List<List<Integer>> counts, List<String> names) {
    runId = run;
    requests++;
    items.show(texts.get("run.confusion.hint"), List.of());
    matrix.setMaxHeight(MAX_CELL_HEIGHT * counts.size());
    matrix.show(counts);
    matrix.showNames(names);
  }

  private void loadItems(int actual, int predicted, String cell) {
    String run = runId;
    String answer = matrix.nameOf(predicted);
    int request = ++requests;
    items.show(texts.get("run.confusion.loading", cell), List.of());
    context.start(
        BackgroundTask.unlisted(cell, progress -> find(run, actual, predicted, answer))
            .onSuccess((List<AssessedItem> found) -> answer(request, cell, found))
            .onFailure(
                failure ->
                    answer(request, FailureMessage.of(texts, failure).happened(), List.of())));
  }

  /** Only items that are asked for by position have their file names and cells. */
  private List<AssessedItem> find(String run, int actual, int predicted, String answer) {
    TrainyardClient client = context.connection().client();
    SampleList found = client.models().testItems(run, actual, predicted);
    List<Long> positions = found.positions();
    List<ItemSample> whole =
        positions.isEmpty()
            ? List.of()
            : client.datasets().items(found.dataset(), TEST, positions).samples();
    return IntStream.range(0, whole.size())
        .mapToObj(
            i ->
                new AssessedItem(
                    new AssessedItem.Place(TEST, positions.get(i), whole.get(i)),
                    whole.get(i).label(),
                    answer,
                    null,
                    List.of()))
        .toList();
  }

  /** The user may have selected another cell meanwhile. */
  private void answer(int request, String sentence, List<AssessedItem> found) {
    if (request == requests) {
      items.show(sentence, found);
    }
  }
}
