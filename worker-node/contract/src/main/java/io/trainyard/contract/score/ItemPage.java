package io.trainyard.contract.score;

import java.util.List;

/**
 * A part of a ranked list of items.
 *
 * @param total the length of the whole list
 */
public record ItemPage(int total, List<AssessedItem> items) {

  public static final ItemPage EMPTY = of(List.of());

  public ItemPage {
    items = List.copyOf(items);
  }

  public static ItemPage of(List<AssessedItem> all) {
    return new ItemPage(all.size(), all);
  }
}
