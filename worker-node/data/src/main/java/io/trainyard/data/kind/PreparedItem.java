package io.trainyard.data.kind;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.item.ItemContent;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A new item as the dataset of the model would store it.
 *
 * @param picture how a picture was converted; null for other items
 * @param notes about cells that were unreadable or filled
 * @param doubt the likely cause, which is noted if the model finds the item unfamiliar
 */
public record PreparedItem(
    ItemContent content, @Nullable PictureUse picture, List<String> notes, @Nullable String doubt) {

  public List<String> notes(boolean unfamiliar) {
    return unfamiliar && doubt != null
        ? Stream.concat(Stream.of(doubt), notes.stream()).toList()
        : notes;
  }

  /** Throws INVALID_ITEM if the item has notes. */
  public PreparedItem strictly() {
    refuseNotes(notes);
    return this;
  }

  /** Throws INVALID_ITEM if there are any notes. */
  public static void refuseNotes(List<String> notes) {
    if (!notes.isEmpty()) {
      throw new TrainyardException(
          ErrorCode.INVALID_ITEM, "Refused in strict mode: " + String.join(" ", notes));
    }
  }
}
