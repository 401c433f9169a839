package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.layout.VBox;

/** The cards with sample items and, unless the samples show them, with the sizes of the classes. */
final class ItemsCards extends VBox {
  private final DatasetSamplesView samples;
  private final ClassBalanceBars balance;
  private final TitledCard samplesCard;
  private final TitledCard balanceCard;

  ItemsCards(Translations texts) {
    super(16);
    samples = new DatasetSamplesView(texts);
    balance = new ClassBalanceBars(texts);
    samplesCard = new TitledCard(texts.get("datasets.samplesTitle"), samples.node());
    balanceCard = new TitledCard(texts.get("datasets.balance"), balance.node());
    balanceCard.note().setText(texts.get("datasets.balanceNote"));
    balanceCard.managedProperty().bind(balanceCard.visibleProperty());
    getChildren().addAll(samplesCard, balanceCard);
    setMinHeight(USE_PREF_SIZE);
  }

  void setNote(String note) {
    samplesCard.note().setText(note);
  }

  /** Takes what {@link DatasetSamplesView#show} takes. */
  void show(List<String> columns, List<ItemSample> items, String label, List<ClassCount> classes) {
    samples.show(columns, items, label, classes);
    balance.show(classes);
    balanceCard.setVisible(!classes.isEmpty() && !KindViews.areDrawn(items));
  }

  void clear() {
    samples.clear();
    balanceCard.setVisible(false);
  }
}
