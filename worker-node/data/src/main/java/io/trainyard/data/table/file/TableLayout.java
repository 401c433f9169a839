package io.trainyard.data.table.file;

import io.trainyard.contract.codec.Words;
import io.trainyard.data.table.cell.WordIndex;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.commons.lang3.StringUtils;

/**
 * Where the table starts in a file and which columns it has.
 *
 * @param rowsBefore rows before the data: titles, comments, empty lines, the header, and units
 *     below it
 * @param notes how many of them have text that does not belong to the table
 * @param header whether the first row has the names of the columns
 * @param names of all columns; without a header their numbers, counted from 1
 * @param unnamed columns that the header does not name
 * @param numeric columns whose first cells are numbers
 */
public record TableLayout(
    CsvDialect dialect,
    int rowsBefore,
    int notes,
    boolean header,
    List<String> names,
    BitSet unnamed,
    BitSet numeric) {
  private static final int MAX_NAME_LENGTH = 200;

  public TableLayout {
    names = List.copyOf(names);
  }

  /**
   * Cleans the cells of a header. A column without a name is called after its position, and the
   * second of two equal names gets a number.
   */
  static List<String> uniqueNames(List<String> header) {
    List<String> names = new ArrayList<>();
    Set<String> taken = new HashSet<>();
    Map<String, Integer> lastNumbers = new HashMap<>();
    for (String cell : header) {
      String clean =
          StringUtils.left(Words.safe(cell.strip().replaceAll("\\s+", " ")), MAX_NAME_LENGTH);
      String name = clean.isEmpty() ? "column " + (names.size() + 1) : clean;
      String key = name.toLowerCase(Locale.ROOT);
      String unique = name;
      while (!taken.add(unique.toLowerCase(Locale.ROOT))) {
        unique = name + " " + lastNumbers.merge(key, 2, (last, first) -> last + 1);
      }
      names.add(unique);
    }
    return names;
  }

  public int width() {
    return names.size();
  }

  /**
   * Finds columns by name, whatever their order, their letter case and the marks between their
   * words; -1 stands for a missing one.
   */
  public int[] find(List<String> wanted) {
    WordIndex own = WordIndex.of(names);
    int[] found = wanted.stream().mapToInt(own::find).toArray();
    BitSet taken =
        IntStream.of(found)
            .filter(column -> column >= 0)
            .collect(BitSet::new, BitSet::set, BitSet::or);
    Map<String, Integer> others = new HashMap<>();
    for (int column = 0; column < names.size(); column++) {
      if (!taken.get(column)) {
        others.merge(withoutMarks(names.get(column)), column, (first, second) -> -1);
      }
    }
    for (int i = 0; i < found.length; i++) {
      found[i] = found[i] < 0 ? others.getOrDefault(withoutMarks(wanted.get(i)), -1) : found[i];
    }
    return found;
  }

  /** Programs write bill_length, bill.length or BillLength for Bill length. */
  private static String withoutMarks(String name) {
    String letters = name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{M}\\p{N}]+", "");
    return letters.isEmpty() ? name : letters;
  }

  public String delimiter() {
    return String.valueOf(dialect.delimiter());
  }

  /** Returns whether semicolons separate the cells, as where commas separate decimals. */
  public boolean hasSemicolons() {
    return dialect.delimiter() == ';';
  }

  /**
   * The column that an option gives by its name or else by its number from 1; -1 if there is none.
   */
  public int position(String asked) {
    String name = asked.strip();
    if (names.contains(name)) {
      return names.indexOf(name);
    }
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).equalsIgnoreCase(name)) {
        return i;
      }
    }
    if (name.matches("[1-9]\\d{0,5}") && Integer.parseInt(name) <= names.size()) {
      return Integer.parseInt(name) - 1;
    }
    return -1;
  }
}
