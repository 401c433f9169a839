package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.score.AssessedItem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the items of a dataset.
 *
 * @param dataset its id
 * @param total the number of items that match the filter
 */
public record ItemList(String dataset, int total, List<Item> items) {
  /** The most items of a page with their content. */
  public static final int MAX_ITEMS = 100;

  public static final int MAX_BRIEF_ITEMS = 10_000;

  public ItemList {
    items = List.copyOf(items);
  }

  /**
   * An item, and what the model of the filter says about it.
   *
   * @param split with {@code index} its place, by which a correction names it
   * @param item in a brief list, it has only the label
   * @param answer null unless the item was held out, or its label is doubtful
   * @param probability of the answer; only for the worst mistakes and for doubtful labels
   * @param similar the training pictures that are most like one of the very worst mistakes
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Item(
      String split,
      long index,
      ItemSample item,
      @Nullable String answer,
      @Nullable Double probability,
      boolean doubtful,
      List<AssessedItem.Place> similar) {

    public Item {
      similar = List.copyOf(similar);
    }
  }
}
