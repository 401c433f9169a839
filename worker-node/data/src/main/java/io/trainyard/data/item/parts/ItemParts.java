package io.trainyard.data.item.parts;

/**
 * A split that is cut into parts of consecutive items. All but the last have the same size.
 *
 * @param size the items of a whole part
 */
public record ItemParts(long items, int size) {
  public int count() {
    return Math.toIntExact((items + size - 1) / size);
  }

  public int firstOf(int part) {
    return Math.multiplyExact(part, size);
  }

  public int sizeOf(int part) {
    return (int) Math.min(size, items - firstOf(part));
  }
}
