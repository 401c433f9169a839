package io.trainyard.data.idx;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.item.ChunkSize;
import io.trainyard.data.item.ItemShape;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * The header of an IDX file: two zero bytes, the element type, the number of dimensions, and each
 * dimension as a signed 32-bit number, starting with the number of items.
 */
record IdxHeader(IdxFileRole role, IdxType type, List<Integer> dimensions) {
  private static final int MAGIC_BYTES = 4;

  /** QMNIST has eight numbers for each image: the class, and who wrote the digit. */
  private static final int QMNIST_COLUMNS = 8;

  IdxHeader {
    dimensions = List.copyOf(dimensions);
  }

  /** Reads a header and checks that it fits the file's role. */
  static IdxHeader read(IdxFileRole role, InputStream file) throws IOException {
    DataInputStream in = new DataInputStream(file);
    int magic = readInt(role, in, 0, "magic number");
    if (magic >>> 16 != 0) {
      throw new InvalidIdxFileException(
          role, 0, "is not an IDX file: it does not start with two zero bytes");
    }
    IdxType type =
        IdxType.ofCode(magic >>> 8 & 0xFF)
            .orElseThrow(() ->
                new InvalidIdxFileException(
                    role, 2, "has an unknown type byte 0x%02x".formatted(magic >>> 8 & 0xFF)));
    int rank = magic & 0xFF;
    boolean wideLabels = !role.isImages() && rank == 2 && type == IdxType.INT;
    if (!wideLabels) {
      checkRank(role, rank);
    }
    checkType(role, type);
    List<Integer> dimensions = new ArrayList<>();
    for (int axis = 0; axis < rank; axis++) {
      dimensions.add(dimension(role, in, axis));
    }
    if (wideLabels && dimensions.get(1) != QMNIST_COLUMNS) {
      checkRank(role, rank);
    }
    IdxHeader header = new IdxHeader(role, type, dimensions);
    header.checkItemSize();
    return header;
  }

  int items() {
    return dimensions.get(0);
  }

  /** This is defined only for image files. */
  ItemShape itemShape() {
    return new ItemShape(dimensions.subList(1, dimensions.size()));
  }

  int bytes() {
    return MAGIC_BYTES + 4 * dimensions.size();
  }

  long itemBytes() {
    return dimensions.stream()
        .skip(1)
        .mapToLong(Integer::longValue)
        .reduce(type.bytes(), Math::multiplyExact);
  }

  long fileBytes() {
    return bytes() + items() * itemBytes();
  }

  private void checkItemSize() {
    List<Integer> item = dimensions.subList(1, dimensions.size());
    // A double, because the product may exceed the largest long.
    double numbers = item.stream().mapToDouble(Integer::doubleValue).reduce(1, (a, b) -> a * b);
    if (numbers * type.bytes() > ChunkSize.MAX_ITEM_BYTES) {
      throw new InvalidIdxFileException(
          role,
          MAGIC_BYTES + 4,
          "declares items of %s, larger than the limit of %s bytes per item"
              .formatted(item, ChunkSize.MAX_ITEM_BYTES));
    }
  }

  private static void checkRank(IdxFileRole role, int rank) {
    if (role.isImages() && rank == 1) {
      throw new InvalidIdxFileException(
          role,
          3,
          "has one dimension, like a file of labels. Were images and labels swapped?",
          CodedReason.of(ReasonCode.IDX_FILES_SWAPPED));
    }
    if (role.isImages() && (rank < 2 || rank > 1 + ItemShape.MAX_DIMENSIONS)) {
      throw new InvalidIdxFileException(
          role,
          3,
          "has " + rank + " dimensions, but images have 2 to 5, including the number of items");
    }
    if (!role.isImages() && rank > 1) {
      throw new InvalidIdxFileException(
          role,
          3,
          "has " + rank + " dimensions, like a file of images. Were images and labels swapped?",
          CodedReason.of(ReasonCode.IDX_FILES_SWAPPED));
    }
    if (!role.isImages() && rank < 1) {
      throw new InvalidIdxFileException(role, 3, "has no dimensions, but labels have one");
    }
  }

  private static void checkType(IdxFileRole role, IdxType type) {
    if (role.isImages() && type != IdxType.UNSIGNED_BYTE) {
      throw new InvalidIdxFileException(
          role, 2, "has numbers of type " + type + ", but images are unsigned bytes (0x08)");
    }
    if (!role.isImages() && !type.isForLabels()) {
      throw new InvalidIdxFileException(
          role,
          2,
          "has numbers of type " + type + ", but labels are unsigned bytes, shorts or ints");
    }
  }

  private static int dimension(IdxFileRole role, DataInputStream in, int axis) throws IOException {
    int offset = MAGIC_BYTES + 4 * axis;
    int length = readInt(role, in, offset, "dimensions");
    if (length == 0 && axis == 0) {
      throw new InvalidIdxFileException(role, offset, "has zero items");
    }
    if (length < 1) {
      throw new InvalidIdxFileException(
          role,
          offset,
          "declares a dimension of "
              + Integer.toUnsignedString(length)
              + ", but each must be 1 to 2147483647");
    }
    return length;
  }

  private static int readInt(IdxFileRole role, DataInputStream in, int offset, String what)
      throws IOException {
    try {
      return in.readInt();
    } catch (EOFException e) {
      throw new InvalidIdxFileException(role, offset, "ends within its " + what);
    }
  }
}
