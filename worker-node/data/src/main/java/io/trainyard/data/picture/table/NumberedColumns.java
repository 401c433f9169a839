package io.trainyard.data.picture.table;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Columns whose names count up, such as pixel0 to pixel783, or form a grid, such as 1x1 to 28x28.
 *
 * @param positions in the order of their numbers
 * @param prefix what stands before the numbers, in lower case
 * @param rows those of a grid; 0 for other names
 */
public record NumberedColumns(List<Integer> positions, String prefix, int rows) {
  private static final Pattern NUMBER = Pattern.compile("(\\D*)(\\d{1,6})");
  private static final Pattern GRID = Pattern.compile("(\\d{1,4})x(\\d{1,4})");

  /**
   * The largest such family, if it has enough columns for a picture.
   *
   * @param label the position of a column that is none of them; -1 if that is not known
   */
  public static Optional<NumberedColumns> among(List<String> names, int label) {
    Map<String, NavigableMap<Integer, Integer>> families = new TreeMap<>();
    NavigableMap<Integer, NavigableMap<Integer, Integer>> grid = new TreeMap<>();
    for (int at = 0; at < names.size(); at++) {
      String name = at == label ? "" : names.get(at).toLowerCase(Locale.ROOT);
      Matcher place = GRID.matcher(name);
      Matcher number = NUMBER.matcher(name);
      if (place.matches()) {
        grid.computeIfAbsent(Integer.valueOf(place.group(1)), row -> new TreeMap<>())
            .put(Integer.valueOf(place.group(2)), at);
      } else if (number.matches()) {
        families
            .computeIfAbsent(number.group(1), prefix -> new TreeMap<>())
            .put(Integer.valueOf(number.group(2)), at);
      }
    }
    Stream<NumberedColumns> counted =
        families.entrySet().stream()
            .filter(family -> countsUp(family.getValue()))
            .map(family ->
                new NumberedColumns(List.copyOf(family.getValue().values()), family.getKey(), 0));
    return Stream.concat(ofGrid(grid).stream(), counted)
        .filter(family -> family.size() >= PixelCells.MIN_PIXELS)
        .max(Comparator.comparingInt(NumberedColumns::size));
  }

  private static Optional<NumberedColumns> ofGrid(
      NavigableMap<Integer, NavigableMap<Integer, Integer>> grid) {
    boolean whole =
        grid.values().stream().map(Map::keySet).distinct().count() == 1
            && countsUp(grid)
            && countsUp(grid.firstEntry().getValue());
    List<Integer> positions = grid.values().stream().flatMap(row -> row.values().stream()).toList();
    return whole ? Optional.of(new NumberedColumns(positions, "", grid.size())) : Optional.empty();
  }

  private static boolean countsUp(NavigableMap<Integer, ?> numbered) {
    return numbered.lastKey() - numbered.firstKey() + 1 == numbered.size();
  }

  int size() {
    return positions.size();
  }

  /** The height of the picture that the columns would be; 0 if they fit none. */
  public int height() {
    return rows > 0 ? rows : PixelCells.sideOf(size());
  }

  /** Whether one of the columns at the ends may be the label, as in a table without names. */
  boolean hasOneTooMany() {
    return rows == 0 && prefix.isEmpty() && PixelCells.sideOf(size() - 1) > 0;
  }

  NumberedColumns without(int position) {
    return new NumberedColumns(
        positions.stream().filter(at -> at != position).toList(), prefix, rows);
  }
}
