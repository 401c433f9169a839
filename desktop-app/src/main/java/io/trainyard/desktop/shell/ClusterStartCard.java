package io.trainyard.desktop.shell;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.PageName;
import io.trainyard.desktop.text.Translations;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2MZ;

/** The ways to start or select a cluster, which the page Services offers while none is running. */
final class ClusterStartCard extends VBox {
  ClusterStartCard(PageContext context, Runnable startFull, Runnable startContainers) {
    super(16);
    Translations texts = context.texts();
    Button start =
        Buttons.primary(
            Material2MZ.PLAY_ARROW,
            texts.get("welcome.start"),
            context.navigation()::startLocalCluster);
    start.setId("services-start");
    Button full = Buttons.of(texts.get("welcome.startFull"), startFull);
    Button docker = Buttons.of(texts.get("welcome.docker"), startContainers);
    docker.setId("start-docker");
    Button other =
        Buttons.of(texts.get("welcome.other"), () -> context.navigation().open(PageName.SETTINGS));
    getChildren()
        .addAll(
            new TitledCard(
                texts.get("welcome.title"),
                LabelFactory.wrapped(texts.get("welcome.text"), "muted"),
                start,
                new FlowPane(8, 8, full, docker, other),
                LabelFactory.wrapped(texts.get("welcome.note"), "caption")),
            new SavedClusterButtons(context).node());
  }
}
