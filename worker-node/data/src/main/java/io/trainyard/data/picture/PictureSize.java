package io.trainyard.data.picture;

/** The size of a picture in pixels. */
public record PictureSize(int rows, int columns) {
  @Override
  public String toString() {
    return rows + "x" + columns;
  }
}
