package io.trainyard.contract.dataset;

import org.jspecify.annotations.Nullable;

/**
 * Selects items of a dataset. Null matches each item.
 *
 * @param label a class, or one of the item's tags
 * @param text a part of the item's file name, cells or texts, in any letter case
 * @param model of this dataset; it adds its answers, and the other conditions need it
 * @param answer the class that the model has answered
 */
public record ItemFilter(
    @Nullable String label,
    @Nullable String text,
    @Nullable String model,
    @Nullable String answer,
    @Nullable Only only) {

  public static final ItemFilter ALL = new ItemFilter(null, null, null, null, null);

  /** The items with the answers of a model. */
  public static ItemFilter ofModel(@Nullable String model, @Nullable Only only) {
    return new ItemFilter(null, null, model, null, only);
  }

  /** Selects items by their predictions. Both lists begin with the most doubtful label. */
  public enum Only {
    /** The doubtful labels, and then the other wrong answers. */
    MISTAKES,
    DOUBTFUL
  }
}
