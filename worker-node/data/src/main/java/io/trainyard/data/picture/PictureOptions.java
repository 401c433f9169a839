package io.trainyard.data.picture;

import io.trainyard.contract.dataset.UploadOptions;
import org.jspecify.annotations.Nullable;

/**
 * How to convert pictures to items.
 *
 * @param size to scale all pictures to; null lets {@link ItemSizeChoice} choose one
 * @param grey whether to drop colours; otherwise the items are grey only if all pictures are
 * @param classLevel 1 for the outermost folders that can be classes, 2 for those in them
 */
public record PictureOptions(@Nullable Size size, boolean grey, int classLevel) {
  public static final PictureOptions UNCHANGED = new PictureOptions(null, false);

  /** The outermost folders are the classes. */
  public PictureOptions(@Nullable Size size, boolean grey) {
    this(size, grey, 1);
  }

  /**
   * The options of an upload. Folders count like columns, so a label that is a digit is a level.
   */
  public static PictureOptions of(UploadOptions options) {
    Integer rows = options.rows();
    Integer columns = options.columns();
    String label = options.label();
    return new PictureOptions(
        rows == null || columns == null ? null : new Size(rows, columns),
        options.grey(),
        label != null && label.matches("[1-9]") ? Integer.parseInt(label) : 1);
  }

  /** In pixels. */
  public record Size(int rows, int columns) {
    @Override
    public String toString() {
      return rows + "x" + columns;
    }
  }
}
