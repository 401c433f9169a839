package io.trainyard.data.picture;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.folder.LabelChoice;
import org.jspecify.annotations.Nullable;

/**
 * How to convert pictures to items.
 *
 * @param size to scale all pictures to; null lets {@link ItemSizeChoice} choose one
 * @param grey whether to drop colours; otherwise the items are grey only if all pictures are
 * @param mergeClasses whether similar names are one class
 */
public record PictureOptions(
    @Nullable Size size, boolean grey, LabelChoice label, boolean mergeClasses) {
  public static final PictureOptions UNCHANGED = new PictureOptions(null, false);

  /** The outermost folders are the classes. */
  public PictureOptions(@Nullable Size size, boolean grey) {
    this(size, grey, LabelChoice.DETECTED, false);
  }

  /** The options of an upload. */
  public static PictureOptions of(UploadOptions options) {
    Integer rows = options.rows();
    Integer columns = options.columns();
    return new PictureOptions(
        rows == null || columns == null ? null : new Size(rows, columns),
        options.grey(),
        LabelChoice.of(options),
        options.mergesClasses());
  }

  /** In pixels. */
  public record Size(int rows, int columns) {
    @Override
    public String toString() {
      return rows + "x" + columns;
    }
  }
}
