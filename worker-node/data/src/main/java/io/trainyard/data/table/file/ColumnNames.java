package io.trainyard.data.table.file;

import io.trainyard.contract.codec.Words;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Gives every column of a table a name of its own. */
final class ColumnNames {
  private static final int MAX_LENGTH = 200;

  private final Set<String> taken = new HashSet<>();
  private final Map<String, Integer> lastNumbers = new HashMap<>();

  private ColumnNames() {}

  /** Without a header, columns are called by their number, counted from 1. */
  static List<String> numbered(int columns) {
    return IntStream.rangeClosed(1, columns).mapToObj(String::valueOf).toList();
  }

  /**
   * Cleans the cells of a header. A column without a name is called after its position, and the
   * second of two equal names gets a number.
   */
  static List<String> of(List<String> header) {
    ColumnNames names = new ColumnNames();
    return IntStream.range(0, header.size())
        .mapToObj(
            column -> {
              String name = clean(header.get(column));
              return names.unique(name.isEmpty() ? "column " + (column + 1) : name);
            })
        .toList();
  }

  private static String clean(String cell) {
    String name = Words.safe(cell.strip().replaceAll("\\s+", " "));
    return name.length() > MAX_LENGTH ? name.substring(0, MAX_LENGTH) : name;
  }

  private String unique(String name) {
    String key = name.toLowerCase(Locale.ROOT);
    String unique = name;
    while (!taken.add(unique.toLowerCase(Locale.ROOT))) {
      unique = name + " " + lastNumbers.merge(key, 2, (last, first) -> last + 1);
    }
    return unique;
  }
}
