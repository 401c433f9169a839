package io.trainyard.data.picture.ink;

import io.trainyard.data.picture.file.ChannelPixels;

/** A rectangle of pixels, without its right and bottom edge. */
record Box(int left, int top, int right, int bottom) {
  /** The empty box, from which unions start. */
  static final Box NONE = new Box(Integer.MAX_VALUE, Integer.MAX_VALUE, 0, 0);

  /** The box around the pixels that reach a value, or {@link #NONE}. */
  static Box around(ChannelPixels plane, float threshold) {
    Box box = NONE;
    for (int y = 0; y < plane.height(); y++) {
      int left = 0;
      int right = plane.width();
      while (left < right && plane.at(left, y) < threshold) {
        left++;
      }
      while (left < right && plane.at(right - 1, y) < threshold) {
        right--;
      }
      box = left < right ? box.union(new Box(left, y, right, y + 1)) : box;
    }
    return box;
  }

  int width() {
    return right - left;
  }

  int height() {
    return bottom - top;
  }

  int span() {
    return Math.max(width(), height());
  }

  Box union(Box other) {
    return new Box(
        Math.min(left, other.left),
        Math.min(top, other.top),
        Math.max(right, other.right),
        Math.max(bottom, other.bottom));
  }

  /** Returns the box with a margin of a quarter of its span, within a picture of this size. */
  Box withMargin(int columns, int rows) {
    int margin = span() / 4;
    return new Box(
        Math.max(0, left - margin),
        Math.max(0, top - margin),
        Math.min(columns, right + margin),
        Math.min(rows, bottom + margin));
  }

  boolean encloses(Box other) {
    return left < other.left && top < other.top && right > other.right && bottom > other.bottom;
  }

  /** The distance between the boxes; 0 if they overlap. */
  int gap(Box other) {
    int across = Math.max(left - other.right, other.left - right);
    int down = Math.max(top - other.bottom, other.top - bottom);
    return Math.max(0, Math.max(across, down));
  }

  boolean touchesBorder(int columns, int rows) {
    return left == 0 || top == 0 || right == columns || bottom == rows;
  }

  ChannelPixels cut(ChannelPixels plane) {
    return plane.crop(left, top, width(), height());
  }
}
