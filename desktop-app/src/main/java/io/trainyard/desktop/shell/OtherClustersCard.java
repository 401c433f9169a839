package io.trainyard.desktop.shell;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.Translations;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** Clusters with data of their own, which Services offers while nothing runs on this computer. */
final class OtherClustersCard extends VBox {
  OtherClustersCard(PageContext context, Runnable startContainers) {
    super(16);
    Translations texts = context.texts();
    Button docker = Buttons.of(texts.get("welcome.docker"), startContainers);
    docker.setId("start-docker");
    Button other =
        Buttons.of(texts.get("welcome.other"), () -> context.navigation().open(PageName.SETTINGS));
    getChildren()
        .addAll(
            new TitledCard(
                texts.get("welcome.elsewhere"),
                new FlowPane(8, 8, docker, other),
                LabelFactory.wrapped(texts.get("welcome.note"), "caption")),
            new SavedClusterButtons(context));
  }
}
