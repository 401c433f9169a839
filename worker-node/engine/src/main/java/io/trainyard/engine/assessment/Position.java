package io.trainyard.engine.assessment;

import io.trainyard.contract.score.AssessedItem;
import io.trainyard.data.item.Split;
import java.util.Comparator;
import java.util.Locale;

/** Where an item is stored. */
record Position(Split split, long index) {

  static final Comparator<Position> IN_ORDER =
      Comparator.comparing(Position::split).thenComparingLong(Position::index);

  AssessedItem.Place place() {
    return new AssessedItem.Place(split.name().toLowerCase(Locale.ROOT), index, null);
  }
}
