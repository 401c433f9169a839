package io.trainyard.data.folder;

import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.tags.TagSurvey;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;

/** Recognises the boxes of object detection in a table. Not thread-safe. */
final class BoxColumns {
  private static final List<List<String>> CORNERS =
      Stream.concat(
              Stream.of(BoxForm.values()).flatMap(BoxForm::columns),
              Stream.of("bbox", "bboxes", "boundingbox", "regionshapeattributes").map(List::of))
          .toList();

  /** Label Studio writes boxes, outlines, masks and stretches of time as a list of objects. */
  private static final Pattern REGIONS =
      Pattern.compile("\\[\\s*\\{[^{}]*[\"'](x|xmin|points|rle|start)[\"']\\s*:");

  private final boolean named;
  private final boolean unnamed;
  private long rows;
  private long rectangles;

  BoxColumns(List<String> header) {
    Set<String> names = header.stream().map(BoxForm::plain).collect(Collectors.toSet());
    this.named = CORNERS.stream().anyMatch(names::containsAll);
    this.unnamed = header.equals(BoxForm.UNNAMED);
  }

  void add(List<String> row) {
    if (unnamed && !row.get(1).isBlank()) {
      rows++;
      rectangles += isBelow(row.get(1), row.get(3)) && isBelow(row.get(2), row.get(4)) ? 1 : 0;
    }
  }

  boolean arePresent() {
    return named || (rows > 0 && Shares.isNearlyAll(rectangles, rows));
  }

  static boolean isCoordinate(String column) {
    String name = BoxForm.plain(column);
    return CORNERS.stream().anyMatch(names -> names.contains(name))
        || BoxForm.UNNAMED.subList(1, 5).contains(name);
  }

  static boolean hasRegions(TagSurvey column) {
    return column.cells().stream().anyMatch(cell -> REGIONS.matcher(cell).lookingAt());
  }

  private static boolean isBelow(String low, String high) {
    return NumberUtils.toDouble(low, Double.NaN) < NumberUtils.toDouble(high, Double.NaN);
  }
}
