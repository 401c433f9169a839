package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.api.Route;
import io.trainyard.desktop.context.Access;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.shared.dataset.DatasetTexts;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2AL;

/** The left column: a drop zone, the upload options and the list of datasets. */
final class DatasetListView extends VBox {
  private static final double WIDTH = 240;
  private static final double MIN_WIDTH = 200;

  private final DatasetsViewModel viewModel;
  private final DatasetTexts datasetTexts;
  private final Access access;
  private final VBox lines = new VBox(2);

  /** {@code pick} opens the file chooser. */
  DatasetListView(
      DatasetsViewModel viewModel,
      DatasetTexts datasetTexts,
      Access access,
      Node uploadOptions,
      Runnable pick) {
    this.access = access;
    this.viewModel = viewModel;
    this.datasetTexts = datasetTexts;
    ScrollPane scroll =
        Nodes.scrolling(new VBox(8, access.onlyFor(Route.UPLOAD_STAGE, uploadOptions), lines));
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    VBox.setVgrow(scroll, Priority.ALWAYS);
    getChildren().addAll(access.onlyFor(Route.UPLOAD_STAGE, dropZone(pick)), scroll);
    getStyleClass().addAll("card", "dataset-list");
    setMinWidth(MIN_WIDTH);
    setPrefWidth(WIDTH);
    setMaxWidth(WIDTH);
    viewModel.entries().addListener((o, before, now) -> refresh());
    viewModel.selected().addListener((o, before, now) -> refresh());
    refresh();
  }

  private Node dropZone(Runnable pick) {
    Label hint = LabelFactory.wrapped(datasetTexts.texts().get("datasets.drop"));
    VBox zone = new VBox(hint);
    zone.getStyleClass().add("drop-zone");
    ClickableNode.makeClickable(zone, hint.getText(), pick);

    return zone;
  }

  private void refresh() {
    Optional<String> selectedKey = viewModel.selected().get().map(DatasetEntry::key);
    List<Node> all =
        viewModel.entries().get().stream()
            .map(entry -> line(entry, selectedKey.equals(Optional.of(entry.key()))))
            .toList();
    ClickableNode.updateKeepingFocus(lines, () -> lines.getChildren().setAll(all));
  }

  private Node line(DatasetEntry entry, boolean on) {
    Label size = LabelFactory.caption(datasetTexts.size(entry));
    size.setMinWidth(Label.USE_PREF_SIZE);
    // Datasets with several names need several lines.
    Label name = LabelFactory.wrapped(entry.name(), "strong");
    HBox head = LabelFactory.line(8, name, LabelFactory.spacer(), size);
    Label facts = LabelFactory.wrapped(datasetTexts.facts(entry), "caption");
    VBox line = new VBox(head, facts);
    if (entry instanceof DatasetEntry.Stored stored) {
      Label owner = LabelFactory.optional("caption");
      owner.setText(access.byline(stored.view().submittedBy()));
      line.getChildren().add(owner);
    }
    line.getStyleClass().add("dataset-line");
    Nodes.mark(line, "on", on);
    boolean wrong = entry instanceof DatasetEntry.Failed failed && failed.classColumns().isEmpty();
    Nodes.mark(facts, "danger-text", wrong);
    if (entry instanceof DatasetEntry.Uploading uploading) {
      showProgress(uploading, line, head, facts);
    }
    line.setId(entry.key());
    ClickableNode.makeClickable(
        line, entry.name() + ", " + facts.getText(), () -> viewModel.select(entry));
    return line;
  }

  private void showProgress(DatasetEntry.Uploading uploading, VBox line, HBox head, Label facts) {
    ProgressMeter meter = new ProgressMeter();
    meter.show(Math.max(0, uploading.task().fraction().get()));
    uploading.task().fraction().addListener((o, before, now) -> meter.show(now.doubleValue()));
    facts.textProperty().bind(uploading.task().message());
    head.getChildren()
        .add(
            Buttons.icon(
                Material2AL.CLOSE,
                datasetTexts.texts().get("datasets.cancel"),
                uploading.task()::cancel));
    line.getChildren().add(meter);
  }
}
