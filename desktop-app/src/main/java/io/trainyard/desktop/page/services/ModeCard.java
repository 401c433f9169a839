package io.trainyard.desktop.page.services;

import io.trainyard.desktop.cluster.StartIntent;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.install.SystemRequirements;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;

/** Offers the mode that this computer does not use. */
final class ModeCard {
  private final PageContext context;
  private final Translations texts;
  private final Label text = LabelFactory.wrapped("", "muted");
  private final FlowPane toCluster;
  private final Button toEmbedded;
  private final TitledCard card;

  ModeCard(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    toCluster =
        new FlowPane(
            8,
            8,
            button("to-cluster", "services.toCluster", StartIntent.CLUSTER),
            button("to-full-cluster", "services.toFull", StartIntent.FULL));
    toEmbedded = button("to-embedded", "services.toEmbedded", StartIntent.EMBEDDED);
    Nodes.collapseIfHidden(toCluster, toEmbedded);
    card = new TitledCard("", text, toCluster, toEmbedded);
    card.setMinHeight(TitledCard.USE_PREF_SIZE);
  }

  /** The card for a computer that is in the embedded mode, or has a cluster. */
  TitledCard node(boolean embedded) {
    String offer = embedded ? "services.toCluster" : "services.toEmbedded";
    card.setTitle(texts.get(offer + ".title"));
    boolean impossible = embedded && SystemRequirements.isWindows();
    text.setText(texts.get(impossible ? "services.toCluster.elsewhere" : offer + ".text"));
    toCluster.setVisible(embedded && !impossible);
    toEmbedded.setVisible(!embedded);
    return card;
  }

  private Button button(String id, String key, StartIntent intent) {
    return Buttons.withId(id, texts.get(key) + "…", () -> confirm(texts.get(key), intent));
  }

  private void confirm(String title, StartIntent intent) {
    String text = texts.get("services.switchSure");
    if (ConfirmationDialogs.ask(card, texts, title, text, texts.get("services.switch"))) {
      context.navigation().startLocal(intent);
    }
  }
}
