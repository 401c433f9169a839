package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.AssessedItem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Items with their labels and the model's answers. */
record ItemCards(List<AssessedItem> items) {
  record Card(AssessedItem item, ShownItem shown) {
    @Nullable String probability() {
      Double probability = item.probability();
      return probability == null ? null : Words.percent(probability, 1);
    }

    List<ShownItem> similar() {
      return item.similar().stream().map(ShownItem::new).filter(one -> one.png() != null).toList();
    }

    boolean hasSimilar() {
      return !similar().isEmpty();
    }
  }

  List<Card> cards() {
    return items.stream().map(item -> new Card(item, new ShownItem(item.place()))).toList();
  }

  boolean hasPictures() {
    return cards().stream().anyMatch(card -> card.shown().png() != null);
  }

  boolean hasProbabilities() {
    return items.get(0).probability() != null;
  }
}
