package io.trainyard.desktop.page.run;

import io.trainyard.contract.internal.facts.ScriptFacts;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.CodeLine;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2AL;

/** The tab Files of a script: what it has kept, and a preview of the selected file. */
final class ScriptFilesView extends BorderPane {
  private static final double LIST_WIDTH = 340;

  private final Translations texts;
  private final Label unsent = LabelFactory.muted("");
  private final Label total = LabelFactory.muted("");
  private final Label name = LabelFactory.strong("");
  private final ListView<ScriptFile> list = new ListView<>();
  private final FilePreview preview;
  private final Node content;
  private final Node empty;
  private String runId = "";
  private @Nullable ScriptFile previewed;

  ScriptFilesView(PageContext context, RunFiles saver) {
    texts = context.texts();
    preview = new FilePreview(context);
    unsent.setId("unsent-files");
    unsent.setWrapText(true);
    unsent.setPadding(new Insets(0, 0, 12, 0));
    list.setId("script-files");
    list.setAccessibleText(texts.get("script.files"));
    list.setCellFactory(_ -> new Row());
    list.getSelectionModel().selectedItemProperty().subscribe(_ -> showPreview());
    visibleProperty().subscribe(_ -> showPreview());
    Button all =
        Buttons.small(texts.get("script.saveAll"), () -> saver.saveAll(getScene().getWindow()));
    Button save =
        Buttons.small(
            texts.get("script.save"), () -> Optional.ofNullable(previewed).ifPresent(saver::save));
    save.setId("save-file");
    VBox left = column(total, all, list);
    Nodes.fixWidth(left, LIST_WIDTH);
    VBox right = column(name, save, preview);
    Nodes.fillWidth(right);
    content = new HBox(24, left, right);
    empty =
        new EmptyStatePanel(
            Material2AL.FOLDER_OPEN,
            texts.get("script.noFiles"),
            texts.get("script.noFiles.hint"),
            new CodeLine(texts, "run.save(\"weights.pt\")"));
    getStyleClass().add("run-card");
  }

  private static VBox column(Label title, Button action, Node body) {
    VBox.setVgrow(body, Priority.ALWAYS);
    VBox column = new VBox(8, LabelFactory.line(8, title, LabelFactory.spacer(), action), body);
    column.setMinWidth(0);
    return column;
  }

  void show(String id, ScriptView script) {
    unsent.setText(new ScriptFacts(script, texts.sentences()).unsent().orElse(""));
    setTop(script.unsent() == null ? null : unsent);
    List<ScriptFile> files = script.files();
    setCenter(files.isEmpty() ? empty : content);
    if (id.equals(runId) && files.equals(list.getItems())) {
      return;
    }
    // Files change while the script runs.
    String selected = id.equals(runId) && previewed != null ? previewed.name() : "";
    previewed = id.equals(runId) ? previewed : null;
    runId = id;
    long bytes = files.stream().mapToLong(ScriptFile::bytes).sum();
    total.setText(texts.get("welcome.files", files.size()) + " · " + texts.formats().bytes(bytes));
    list.getSelectionModel().clearSelection();
    list.getItems().setAll(files);
    int index = files.stream().map(ScriptFile::name).toList().indexOf(selected);
    list.getSelectionModel().select(Math.max(0, index));
  }

  /** Fetches only what is seen, and only once. */
  private void showPreview() {
    ScriptFile file = list.getSelectionModel().getSelectedItem();
    if (file != null && isVisible() && !file.equals(previewed)) {
      previewed = file;
      name.setText(file.name());
      preview.show(runId, file);
    }
  }

  private final class Row extends ListCell<ScriptFile> {
    private final Label title = new Label();
    private final Label size = LabelFactory.muted("");
    private final HBox row = LabelFactory.line(12, title, LabelFactory.spacer(), size);

    Row() {
      title.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
      size.setMinWidth(USE_PREF_SIZE);
      setPrefWidth(0);
    }

    @Override
    protected void updateItem(@Nullable ScriptFile file, boolean blank) {
      super.updateItem(file, blank);
      setGraphic(file == null ? null : row);
      title.setText(file == null ? "" : file.name());
      size.setText(file == null ? "" : texts.formats().bytes(file.bytes()));
      setAccessibleText(title.getText());
    }
  }
}
