package io.trainyard.engine.targets;

import io.trainyard.contract.score.AssessedItem;
import io.trainyard.data.item.Split;
import java.util.Comparator;
import java.util.Locale;

/** The position of an item in its dataset. It is stored as JSON under these names. */
public record ItemPosition(Split split, long index) {

  public static final Comparator<ItemPosition> IN_ORDER =
      Comparator.comparing(ItemPosition::split).thenComparingLong(ItemPosition::index);

  public AssessedItem.Place place() {
    return new AssessedItem.Place(split.name().toLowerCase(Locale.ROOT), index, null);
  }
}
