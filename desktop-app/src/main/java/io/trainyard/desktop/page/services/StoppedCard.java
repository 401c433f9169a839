package io.trainyard.desktop.page.services;

import io.trainyard.desktop.cluster.StartIntent;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.Topology;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import org.kordamp.ikonli.material2.Material2MZ;

/** Says that nothing runs on this computer but nothing is lost, and offers the start. */
public final class StoppedCard {
  private final Translations texts;
  private final Label text = LabelFactory.wrapped("", "muted");
  private final TitledCard card;

  public StoppedCard(PageContext context) {
    texts = context.texts();
    Button start =
        Buttons.primary(
            Material2MZ.PLAY_ARROW,
            texts.get("welcome.start"),
            () -> context.navigation().startLocal(StartIntent.HOME));
    start.setId("start-local");
    card = new TitledCard("", text, start);
  }

  public TitledCard node(Topology home) {
    if (home.isJoined()) {
      card.setTitle(texts.get("welcome.paused"));
      text.setText(texts.get("welcome.pausedText"));
    } else {
      card.setTitle(texts.get(home.isCluster() ? "welcome.clusterStopped" : "welcome.stopped"));
      text.setText(texts.get(home.isCluster() ? "welcome.clusterText" : "welcome.text"));
    }
    return card;
  }
}
