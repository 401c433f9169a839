package io.trainyard.desktop.shell;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.preferences.DesktopSettings;
import io.trainyard.desktop.preferences.SavedCluster;
import io.trainyard.desktop.text.Translations;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Clusters with data of their own, which Services offers while nothing runs on this computer. */
final class OtherClustersCard extends VBox {
  private final PageContext context;
  private final VBox lines = new VBox();

  OtherClustersCard(PageContext context, Runnable startContainers) {
    super(16);
    this.context = context;
    Translations texts = context.texts();
    Button docker = Buttons.withId("start-docker", texts.get("welcome.docker"), startContainers);
    Button other =
        Buttons.of(texts.get("welcome.other"), () -> context.navigation().open(PageName.SETTINGS));
    TitledCard saved = new TitledCard(texts.get("welcome.saved"), lines);
    Nodes.showWhile(saved, Bindings.isNotEmpty(lines.getChildren()));
    getChildren()
        .addAll(
            new TitledCard(
                texts.get("welcome.elsewhere"),
                new FlowPane(8, 8, docker, other),
                LabelFactory.wrapped(texts.get("welcome.note"), "caption")),
            saved);
    context.preferences().settings().addListener((o, before, now) -> show(now));
    show(context.preferences().get());
  }

  private void show(DesktopSettings settings) {
    lines.getChildren().setAll(settings.clusters().stream().map(this::line).toList());
  }

  private Node line(SavedCluster saved) {
    String title = context.texts().get("settings.use");
    Button use = Buttons.small(title, () -> context.useCluster(saved.name()));
    use.setAccessibleText(title + " " + saved.name());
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
