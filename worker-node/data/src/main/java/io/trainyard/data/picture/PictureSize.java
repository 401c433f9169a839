package io.trainyard.data.picture;

/** In pixels. */
record PictureSize(int rows, int columns) {
  @Override
  public String toString() {
    return rows + "x" + columns;
  }
}
