package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.shared.change.ItemBrowser;
import io.trainyard.desktop.theme.ThemePalette;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * The confusion matrix of a run, and beside it the items of the selected cell. It counts the items
 * of the verdict or, if the assessment has no matrix, the test items.
 */
final class ConfusionView extends HBox {
  private static final double MATRIX_WIDTH = 320;
  private static final double MAX_CELL_HEIGHT = 90;

  private final PageContext context;
  private final ResultViewModel viewModel;
  private final ConfusionMatrixView matrix;
  private final Label sentence = LabelFactory.wrapped("", "caption");
  private final ItemBrowser items;
  private String runId = "";
  private String dataset = "";
  private boolean ofTest;

  ConfusionView(ResultViewModel viewModel, DatasetChanges changes) {
    super(24);
    this.viewModel = viewModel;
    this.context = changes.context();
    this.matrix = new ConfusionMatrixView(context.texts(), this::showCell);
    this.items = new ItemBrowser(changes);
    VBox cell = new VBox(4, sentence, items);
    VBox.setVgrow(items, Priority.ALWAYS);
    matrix.setPrefWidth(MATRIX_WIDTH);
    cell.setPrefWidth(MATRIX_WIDTH + MAX_CELL_HEIGHT);
    List.of(matrix, cell).forEach(part -> setHgrow(part, Priority.ALWAYS));
    getChildren().addAll(matrix, cell);
    restyle();
    context.activeTheme().theme().addListener((p, before, now) -> restyle());
  }

  private void restyle() {
    ThemePalette palette = context.activeTheme().palette();
    matrix.colours(palette.colour("success"), palette.colour("danger"));
  }

  /** Shows the matrix of a run, and returns whether there is one. */
  boolean show(RunView run, Assessment assessment) {
    Optional<List<List<Integer>>> ofVerdict = assessment.confusionMatrix();
    List<List<Integer>> counts = ofVerdict.orElse(Objects.requireNonNull(run.result()).confusion());
    long counted = counts.stream().flatMap(List::stream).mapToLong(Integer::longValue).sum();
    runId = run.runId();
    ofTest = ofVerdict.isEmpty();
    dataset = run.training().datasetReference();
    String hint = ofTest ? "run.confusion.ofTest" : "run.confusion.ofVerdict";
    sentence.setText(
        context.texts().get(hint, counted) + " " + context.texts().get("run.confusion.hint"));
    items.show("", List.of(), ItemFilter.ALL);
    matrix.setMaxHeight(MAX_CELL_HEIGHT * counts.size());
    matrix.show(counts, assessment.classes().stream().map(ClassFigures::name).toList());
    return !counts.isEmpty();
  }

  private void showCell(int actual, int predicted, String cell) {
    sentence.setText(cell);
    String run = runId;
    String id = dataset;
    String answer = matrix.nameOf(predicted);
    ItemFilter filter = new ItemFilter(matrix.nameOf(actual), null, run, answer, null);
    if (ofTest) {
      items.show(
          id, List.of(), filter, any -> viewModel.testItems(run, id, actual, predicted, answer));
    } else {
      items.show(id, List.of(), filter);
    }
  }
}
