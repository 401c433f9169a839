package io.trainyard.contract.script;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The lossless binary form of points, which docs/contribute/data-formats.md describes. Each column
 * is written byte plane by byte plane, because then only the digits of the values resist deflate.
 */
public final class PointColumns {
  /** Bounds what a few compressed bytes can unpack to. No request or record is larger. */
  static final int MAX_JSON_BYTES = 1 << 20;

  private static final int LEAST_POINT_BYTES = "{'step':0,'at':0,'values':{}}".length();
  private static final int LEAST_VALUE_BYTES = "'':0".length();

  /** A smaller plane is not worth a Huffman table of its own. */
  private static final int LARGE_PLANE = 256;

  private PointColumns() {}

  /** Whether {@link #read} will accept these points. */
  static boolean fit(List<ScriptPoint> points) {
    long bytes = 0;
    for (ScriptPoint point : points) {
      bytes += LEAST_POINT_BYTES;
      for (String name : point.values().keySet()) {
        bytes += LEAST_VALUE_BYTES + name.length();
      }
    }
    return bytes <= MAX_JSON_BYTES;
  }

  static byte[] write(List<ScriptPoint> points) {
    return deflated(out -> {
      long[] steps = new long[points.size()];
      long[] times = new long[points.size()];
      long[] sizes = new long[points.size()];
      int next = 0;
      for (ScriptPoint point : points) {
        steps[next] = point.step();
        times[next] = point.at();
        sizes[next++] = point.values().size();
      }
      out.writeInt(points.size());
      writeDeltas(steps, out);
      writeDeltas(times, out);
      writeColumn(sizes, out);
      writeValues(points, sum(sizes, Integer.MAX_VALUE), out);
    });
  }

  /** Packs any columns. The first two are steps and times, which change little from row to row. */
  public static byte[] pack(List<long[]> columns) {
    return deflated(out -> {
      for (int i = 0; i < columns.size(); i++) {
        out.writeInt(columns.get(i).length);
        if (i < 2) {
          writeDeltas(columns.get(i), out);
        } else {
          writeColumn(columns.get(i), out);
        }
      }
    });
  }

  /** Throws for bytes that {@link #pack} has not made of so many columns. */
  public static long[][] unpack(byte[] packed, int count) throws IOException {
    try (var in = open(packed)) {
      long[][] columns = new long[count][];
      for (int i = 0; i < count; i++) {
        int length = bounded(in.readInt(), MAX_JSON_BYTES);
        columns[i] = i < 2 ? readDeltas(length, in) : readColumn(length, in);
      }
      require(in.read() < 0);
      return columns;
    }
  }

  private interface Content {
    void writeTo(DataOutputStream out) throws IOException;
  }

  private static byte[] deflated(Content content) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        var out = new DataOutputStream(new DeflaterOutputStream(bytes, deflater, 8_192, true))) {
      content.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void writeValues(List<ScriptPoint> points, int count, DataOutputStream out)
      throws IOException {
    Map<String, Integer> numbers = new LinkedHashMap<>();
    long[] names = new long[count];
    long[] values = new long[count];
    int next = 0;
    for (ScriptPoint point : points) {
      for (Map.Entry<String, Double> value : point.values().entrySet()) {
        names[next] = numbers.computeIfAbsent(value.getKey(), _ -> numbers.size());
        values[next++] = Double.doubleToRawLongBits(value.getValue());
      }
    }
    out.writeInt(numbers.size());
    writeColumn(numbers.keySet().stream().mapToLong(String::length).toArray(), out);
    writeColumn(String.join("", numbers.keySet()).chars().asLongStream().toArray(), out);
    writeColumn(names, out);
    int[] places = firstPlaces(names, numbers.size());
    long[] byName = new long[count];
    for (int i = 0; i < count; i++) {
      byName[places[(int) names[i]]++] = values[i];
    }
    writeColumn(byName, out);
  }

  /** Where the values of each name begin when they are sorted by name. */
  private static int[] firstPlaces(long[] names, int distinct) {
    int[] places = new int[distinct + 1];
    for (long name : names) {
      places[(int) name + 1]++;
    }
    for (int i = 1; i < places.length; i++) {
      places[i] += places[i - 1];
    }
    return places;
  }

  private static void writeDeltas(long[] numbers, DataOutputStream out) throws IOException {
    long[] deltas = new long[numbers.length];
    for (int i = 1; i < numbers.length; i++) {
      long delta = numbers[i] - numbers[i - 1];
      // The zigzag code keeps the high bytes of a small negative number empty.
      deltas[i] = (delta << 1) ^ (delta >> 63);
    }
    out.writeLong(numbers.length == 0 ? 0 : numbers[0]);
    writeColumn(deltas, out);
  }

  private static void writeColumn(long[] column, DataOutputStream out) throws IOException {
    long used = 0;
    for (long number : column) {
      used |= number;
    }
    out.writeLong(used);
    byte[] plane = new byte[column.length];
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      if ((byte) (used >>> shift) != 0) {
        for (int i = 0; i < column.length; i++) {
          plane[i] = (byte) (column[i] >>> shift);
        }
        out.write(plane);
        if (plane.length >= LARGE_PLANE) {
          out.flush();
        }
      }
    }
  }

  /** Throws for bytes that {@link #write} cannot have made of points that {@link #fit}. */
  static List<ScriptPoint> read(byte[] packed) throws IOException {
    try (var in = open(packed)) {
      int count = bounded(in.readInt(), MAX_JSON_BYTES / LEAST_POINT_BYTES);
      long[] steps = readDeltas(count, in);
      long[] times = readDeltas(count, in);
      long[] sizes = readColumn(count, in);
      int valueCount = sum(sizes, MAX_JSON_BYTES / LEAST_VALUE_BYTES);
      List<String> known = readNames(bounded(in.readInt(), valueCount), in);
      long[] names = readColumn(valueCount, in);
      long[] values = readColumn(valueCount, in);
      for (long name : names) {
        var _ = bounded(name, known.size() - 1);
      }
      // Reading to the end verifies the checksum.
      require(in.read() < 0);
      List<ScriptPoint> points = new ArrayList<>(count);
      int[] places = firstPlaces(names, known.size());
      int next = 0;
      for (int i = 0; i < count; i++) {
        Map<String, Double> named = sizes[i] == 1 ? Map.of() : new LinkedHashMap<>();
        for (int end = next + (int) sizes[i]; next < end; next++) {
          int name = (int) names[next];
          double value = Double.longBitsToDouble(values[places[name]++]);
          if (sizes[i] == 1) {
            named = Collections.singletonMap(known.get(name), value);
          } else {
            named.put(known.get(name), value);
          }
        }
        points.add(new ScriptPoint(steps[i], times[i], named));
      }
      require(fit(points));
      return points;
    }
  }

  static int count(byte[] packed) throws IOException {
    try (var in = open(packed)) {
      return bounded(in.readInt(), MAX_JSON_BYTES / LEAST_POINT_BYTES);
    }
  }

  private static DataInputStream open(byte[] packed) {
    return new DataInputStream(new InflaterInputStream(new ByteArrayInputStream(packed)));
  }

  private static List<String> readNames(int count, DataInputStream in) throws IOException {
    long[] lengths = readColumn(count, in);
    StringBuilder all = new StringBuilder();
    for (long character : readColumn(sum(lengths, MAX_JSON_BYTES), in)) {
      all.append((char) character);
    }
    List<String> names = new ArrayList<>();
    int from = 0;
    for (long length : lengths) {
      names.add(all.substring(from, from + (int) length));
      from += (int) length;
    }
    return names;
  }

  private static long[] readDeltas(int count, DataInputStream in) throws IOException {
    long number = in.readLong();
    long[] column = readColumn(count, in);
    for (int i = 0; i < count; i++) {
      number += (column[i] >>> 1) ^ -(column[i] & 1);
      column[i] = number;
    }
    return column;
  }

  private static long[] readColumn(int count, DataInputStream in) throws IOException {
    long used = in.readLong();
    long[] column = new long[count];
    byte[] plane = new byte[count];
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      if ((byte) (used >>> shift) != 0) {
        in.readFully(plane);
        for (int i = 0; i < count; i++) {
          column[i] |= Byte.toUnsignedLong(plane[i]) << shift;
        }
      }
    }
    return column;
  }

  private static int sum(long[] counts, int most) throws IOException {
    int sum = 0;
    for (long count : counts) {
      sum += bounded(count, most - sum);
    }
    return sum;
  }

  private static int bounded(long number, int most) throws IOException {
    require(number >= 0 && number <= most);
    return (int) number;
  }

  private static void require(boolean holds) throws IOException {
    if (!holds) {
      throw new IOException("the columns are too large, or do not fit together");
    }
  }
}
