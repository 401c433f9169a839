package io.trainyard.data.array;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.DatasetErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The start of a .npy file, in the versions 1 to 3 of the format.
 *
 * @param columnMajor whether the first index changes fastest, as in Fortran
 * @param bytes the length of the header, after which the values begin
 */
record NpyHeader(NpyType type, boolean columnMajor, List<Integer> shape, int bytes) {
  static final String MAGIC = "\u0093NUMPY";

  /** NumPy itself refuses longer headers. */
  private static final int MAX_BYTES = 10_000;

  private static final int MAX_VERSION = 3;

  /** The descriptor of records is a list. */
  private static final Pattern TYPE = Pattern.compile("'descr': *(?:'([^']*)'|\\[)");

  private static final Pattern ORDER = Pattern.compile("'fortran_order': *(True|False)");

  /** Python 2 wrote an L after long numbers. */
  private static final Pattern SHAPE =
      Pattern.compile("'shape': *\\(((?:\\d{1,9}L?, *){0,32}(?:\\d{1,9}L?)?)\\)");

  /**
   * Reads a header, and checks it against the size of its file.
   *
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET if it is none, or lies
   */
  static NpyHeader read(String name, InputStream in, long fileBytes) throws IOException {
    if (!text(in, MAGIC.length()).equals(MAGIC)) {
      throw invalid(name, "does not begin like one", 0);
    }
    int version = in.read();
    if (version < 1 || version > MAX_VERSION || in.read() != 0) {
      throw invalid(name, "has an unknown version", MAGIC.length());
    }
    int lengthBytes = version == 1 ? Short.BYTES : Integer.BYTES;
    byte[] field = Arrays.copyOf(in.readNBytes(lengthBytes), Long.BYTES);
    long length = ByteBuffer.wrap(field).order(ByteOrder.LITTLE_ENDIAN).getLong();
    int start = MAGIC.length() + 2 + lengthBytes;
    if (length > Math.min(MAX_BYTES, fileBytes - start)) {
      throw invalid(name, "declares a header of " + length + " bytes", start - lengthBytes);
    }
    NpyHeader header = parse(name, text(in, (int) length), start);
    header.checkSize(name, fileBytes);
    return header;
  }

  private static NpyHeader parse(String name, String text, int start) {
    Matcher type = TYPE.matcher(text);
    Matcher order = ORDER.matcher(text);
    Matcher shape = SHAPE.matcher(text);
    if (!type.find() || !order.find() || !shape.find()) {
      throw invalid(name, "has a header without a readable type, order or shape", start);
    }
    return new NpyHeader(
        NpyType.of(Objects.requireNonNullElse(type.group(1), "")),
        order.group(1).equals("True"),
        Stream.of(shape.group(1).split("\\D+"))
            .filter(length -> !length.isEmpty())
            .map(Integer::valueOf)
            .toList(),
        start + text.length());
  }

  private void checkSize(String name, long fileBytes) {
    // A product of doubles cannot wrap around, and is exact for every file that can exist.
    double needed =
        shape.stream().mapToDouble(length -> length).reduce(type.bytes(), (a, b) -> a * b);
    if (type.bytes() > 0 && needed != fileBytes - bytes) {

      throw invalid(
          name,
          "has %d bytes of values, which do not fit its shape %s"
              .formatted(fileBytes - bytes, shapeText()),
          bytes);
    }
  }

  /** Formats the shape as Python prints it. */
  String shapeText() {
    String end = shape.size() == 1 ? ",)" : ")";
    return shape.stream().map(String::valueOf).collect(Collectors.joining(", ", "(", end));
  }

  private static String text(InputStream in, int length) throws IOException {
    return new String(in.readNBytes(length), StandardCharsets.ISO_8859_1);
  }

  private static TrainyardException invalid(String name, String fault, int offset) {
    return DatasetErrors.invalidFile(
            "%s is no valid NumPy array: it %s (byte %d).".formatted(name, fault, offset))
        .withReason(ReasonCode.FILE_DAMAGED, name);
  }
}
