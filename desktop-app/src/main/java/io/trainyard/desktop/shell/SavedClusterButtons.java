package io.trainyard.desktop.shell;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.preferences.DesktopSettings;
import io.trainyard.desktop.preferences.SavedCluster;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The saved clusters, each with a button that selects it. */
final class SavedClusterButtons extends TitledCard {
  private final PageContext context;
  private final VBox lines = new VBox();

  SavedClusterButtons(PageContext context) {
    super(context.texts().get("welcome.saved"));
    this.context = context;
    getChildren().add(lines);
    managedProperty().bind(visibleProperty());
    context.preferences().settings().addListener((o, before, now) -> show(now));
    show(context.preferences().get());
  }

  private void show(DesktopSettings settings) {
    lines.getChildren().setAll(settings.clusters().stream().map(this::line).toList());
    setVisible(!settings.clusters().isEmpty());
  }

  private Node line(SavedCluster saved) {
    Button use =
        Buttons.small(
            context.texts().get("settings.use"),
            () -> context.preferences().change(now -> now.withCluster(saved.name())));
    use.setAccessibleText(context.texts().get("settings.use") + " " + saved.name());
    HBox line =
        LabelFactory.line(
            10,
            LabelFactory.strong(saved.name()),
            LabelFactory.caption(saved.address()),
            LabelFactory.spacer(),
            use);
    line.getStyleClass().add("row");
    return line;
  }
}
