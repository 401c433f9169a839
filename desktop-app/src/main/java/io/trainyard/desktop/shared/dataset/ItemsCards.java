package io.trainyard.desktop.shared.dataset;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.internal.label.BoxSet;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.OneClass;
import io.trainyard.contract.internal.label.OneNumber;
import io.trainyard.contract.internal.label.TagSet;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.all.KindViews;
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
    boolean tags = type instanceof TagSet;
    List<ClassCount> classes = type instanceof OneNumber ? List.of() : counts;
    if (type instanceof BoxSet) {
      samples.showBoxes(items, type.names());
    } else {
      samples.show(columns, items, label, tags ? List.of() : classes);
    }
    balance.show(classes);
    getChildren().retainAll(samplesCard);
    if (!classes.isEmpty() && (!(type instanceof OneClass) || !KindViews.areDrawn(items))) {
      TitledCard card =
          new TitledCard(texts.get(tags ? "datasets.tagBalance" : "datasets.balance"), balance);
      card.note().setText(texts.get("datasets.balanceNote." + type.kind().word()));
      getChildren().add(card);
    }
  }

  public void show(DatasetEntry.Stored dataset, SampleList list) {
    LabelType type = LabelType.of(dataset.view());
    String label =
        type instanceof OneNumber number
            ? number.column()
            : type instanceof TagSet tags ? tags.source().column() : texts.get("datasets.label");
    show(
        list.columns(), list.samples(), label, new DatasetTexts(texts).classBalance(dataset), type);
  }

  public void clear() {
    samples.clear();
    getChildren().retainAll(samplesCard);
  }
}
