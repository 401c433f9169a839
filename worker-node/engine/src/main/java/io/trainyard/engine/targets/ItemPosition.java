package io.trainyard.engine.targets;

import io.trainyard.contract.score.AssessedItem;
import io.trainyard.data.item.Split;
import java.util.Comparator;
import java.util.Locale;

/** Where an item is stored. */
public record ItemPosition(Split split, long index) {

  public static final Comparator<ItemPosition> IN_ORDER =
      Comparator.comparing(ItemPosition::split).thenComparingLong(ItemPosition::index);

  public AssessedItem.Place place() {
    return new AssessedItem.Place(split.name().toLowerCase(Locale.ROOT), index, null);
  }
}
