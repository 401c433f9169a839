package io.trainyard.data.picture;

import org.jspecify.annotations.Nullable;

/**
 * How to convert pictures to items.
 *
 * @param size to scale all pictures to; null lets {@link ItemSizeChoice} choose one
 * @param grey whether to drop colours; otherwise the items are grey only if all pictures are
 */
public record PictureOptions(@Nullable Size size, boolean grey) {
  public static final PictureOptions UNCHANGED = new PictureOptions(null, false);

  /** In pixels. */
  public record Size(int rows, int columns) {
    @Override
    public String toString() {
      return rows + "x" + columns;
    }
  }
}
