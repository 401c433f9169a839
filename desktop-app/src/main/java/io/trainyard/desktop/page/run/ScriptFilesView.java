package io.trainyard.desktop.page.run;

import io.trainyard.contract.internal.facts.ScriptFacts;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.CodeLine;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2AL;

/** The tab Files of a script: what it has kept, each with a button that saves it. */
final class ScriptFilesView extends BorderPane {
  private final Translations texts;
  private final RunFiles saver;
  private final Label unsent = LabelFactory.muted("");
  private @Nullable List<ScriptFile> shown;

  ScriptFilesView(Translations texts, RunFiles saver) {
    this.texts = texts;
    this.saver = saver;
    unsent.setId("unsent-files");
    unsent.setWrapText(true);
    unsent.setPadding(new Insets(12, 16, 12, 16));
    getStyleClass().add("run-card");
  }

  void show(ScriptView script) {
    unsent.setText(new ScriptFacts(script, texts.sentences()).unsent().orElse(""));
    setTop(script.unsent() == null ? null : unsent);
    List<ScriptFile> files = script.files();
    if (!files.equals(shown)) {
      shown = files;
      setCenter(files.isEmpty() ? empty() : list(files));
    }
  }

  private Node empty() {
    return new EmptyStatePanel(
        Material2AL.FOLDER_OPEN,
        texts.get("script.noFiles"),
        texts.get("script.noFiles.hint"),
        new CodeLine(texts, "run.save(\"weights.pt\")"));
  }

  private Node list(List<ScriptFile> files) {
    ScrollPane pane = Nodes.scrolling(new VBox(files.stream().map(this::row).toArray(Node[]::new)));
    pane.getStyleClass().add("facts-pane");
    return pane;
  }

  private Node row(ScriptFile file) {
    Label name = LabelFactory.strong(file.name());
    name.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
    Label size = LabelFactory.muted(texts.formats().bytes(file.bytes()));
    size.setMinWidth(USE_PREF_SIZE);
    Button save = Buttons.small(texts.get("script.save"), () -> saver.save(file));
    save.setAccessibleText(texts.get("script.saveFile", file.name()));
    HBox row = LabelFactory.line(16, name, LabelFactory.spacer(), size, save);
    row.getStyleClass().add("row");
    return row;
  }
}
