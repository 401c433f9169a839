package io.trainyard.data.kind;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A new item as it is sent for a prediction. */
public sealed interface Item {
  /**
   * The values of the item in their order. For a picture these are whole numbers from 0 to 255, for
   * a table texts, numbers, truth values and null.
   *
   * @param lists in how many lists of equal length they were sent; 0 if they were not nested
   */
  record Values(List<@Nullable Object> values, int lists) implements Item {}

  record Row(Map<String, @Nullable Object> cells) implements Item {}

  /** A picture file that is converted to an item. A large one stays on disk until then. */
  record Picture(long bytes, Supplier<byte[]> content, Invert invert, Fit fit) implements Item {
    public static Picture of(byte[] file, Invert invert, Fit fit) {
      return new Picture(file.length, () -> file, invert, fit);
    }

    /** Reads the file. Throws INVALID_ITEM if it has more than {@code maxBytes}. */
    public byte[] file(int maxBytes) {
      if (bytes > maxBytes) {
        throw new TrainyardException(
            ErrorCode.INVALID_ITEM, "A file can have at most " + maxBytes + " bytes.");
      }
      return content.get();
    }
  }

  static Item of(ItemRequest request) {
    Map<String, @Nullable Object> row = request.row();
    return row == null ? new Values(Objects.requireNonNull(request.item()), 0) : new Row(row);
  }
}
