package io.trainyard.desktop.shared.dataset;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.label.LabelPresenter;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.layout.VBox;

/** The cards with sample items and, unless the samples show them, with the sizes of the classes. */
public final class ItemsCards extends VBox {
  private final Translations texts;
  private final DatasetSamplesView samples;
  private final ClassBalanceBars balance;
  private final TitledCard samplesCard;

  public ItemsCards(Translations texts) {
    super(16);
    this.texts = texts;
    samples = new DatasetSamplesView(texts);
    balance = new ClassBalanceBars(texts);
    samplesCard = new TitledCard(texts.get("datasets.samplesTitle"), samples);
    getChildren().add(samplesCard);
    setMinHeight(USE_PREF_SIZE);
  }

  public void setNote(String note) {
    samplesCard.note().setText(note);
  }

  /** Shows samples and class sizes. Samples with tags or boxes are not grouped by class. */
  public void show(
      List<String> columns,
      List<ItemSample> items,
      String label,
      List<ClassCount> counts,
      LabelType type) {
    LabelPresenter presenter = LabelPresenters.of(type);
    List<ClassCount> classes = type.names().isEmpty() ? List.of() : counts;
    List<ClassCount> groups = presenter.sampleGroups(classes);
    samples.show(columns, items, label, groups, type.names());
    balance.show(classes);
    getChildren().retainAll(samplesCard);
    if (!classes.isEmpty() && (groups.isEmpty() || !KindViews.areDrawn(items))) {
      TitledCard card = new TitledCard(presenter.text(texts, "datasets.balance"), balance);
      card.note().setText(presenter.text(texts, "datasets.balanceNote"));
      getChildren().add(card);
    }
  }

  public void show(DatasetEntry.Stored dataset, SampleList list) {
    LabelType type = LabelType.of(dataset.view());
    String label = LabelPresenters.of(type).column(texts, type);
    show(
        list.columns(), list.samples(), label, new DatasetTexts(texts).classBalance(dataset), type);
  }

  public void clear() {
    samples.clear();
    getChildren().retainAll(samplesCard);
  }
}
