package io.trainyard.data.kind;

import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.table.PredictionRowPreparer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the items of one request to numbers and texts, as for the training of the model. Not
 * thread-safe.
 */
public interface ItemPreparer {
  /**
   * An item as the dataset of the model would store it.
   *
   * @param picture how a picture was converted; null for other items
   * @param notes about cells that were unreadable or filled
   */
  record EncodedItem(ItemContent content, @Nullable PictureUse picture, List<String> notes) {

    public EncodedItem(ItemContent content, @Nullable PictureUse picture) {
      this(content, picture, List.of());
    }

    public static EncodedItem ofRow(
        PredictionRowPreparer rows, Map<String, ? extends @Nullable Object> row) {
      ItemContent content = rows.encode(row);
      return new EncodedItem(content, null, rows.notesOfLastRow());
    }

    /** Throws INVALID_ITEM if the item has notes. */
    public EncodedItem strictly() {
      if (!notes.isEmpty()) {
        throw new TrainyardException(
            ErrorCode.INVALID_ITEM, "Refused in strict mode: " + String.join(" ", notes));
      }
      return this;
    }
  }

  /** How the model's items are made; null if it takes only their numbers. */
  @Nullable Preparation preparation();

  /** Throws INVALID_ITEM if the model needs another kind of item, such as a picture for a row. */
  void checkKind(Class<? extends Item> kind);

  /**
   * Converts an item of the right kind.
   *
   * @throws TrainyardException INVALID_ITEM or INVALID_REQUEST if it does not fit the model
   */
  EncodedItem encode(Item item);

  /** What a person should know about the items that were converted, one sentence each. */
  List<String> notes();
}
