package io.trainyard.data.annotation;

import com.fasterxml.jackson.core.JsonParser;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.data.table.predict.TableRows;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the cells in which Label Studio lists rectangles and polygons as JSON, in percent. */
final class LabelStudioRegions {
  private static final Pattern START = Pattern.compile("\\[\\s*\\{[^{}]*[\"'](x|points)[\"']\\s*:");
  private static final Set<String> FIELDS =
      Set.of(
          "x",
          "y",
          "width",
          "height",
          "rotation",
          "points",
          "rectanglelabels",
          "polygonlabels",
          "labels",
          "original_width",
          "original_height");
  private static final BoundingBox PERCENT = new BoundingBox(0, 0, 100, 100);

  private LabelStudioRegions() {}

  static boolean areIn(TableRows rows) throws IOException {
    AtomicBoolean found = new AtomicBoolean();
    rows.forEach(
        row -> found.compareAndSet(false, row.stream().anyMatch(LabelStudioRegions::isList)));
    return found.get();
  }

  private static boolean isList(String cell) {
    return START.matcher(cell).lookingAt();
  }

  /** A picture has a row for each person who annotated it, and the last one counts. */
  static void add(List<String> row, Optional<Annotation> picture, Annotations all)
      throws IOException {
    if (picture.isEmpty()) {
      return;
    }
    Annotation annotation = picture.get();
    if (annotation.fractions) {
      all.notes.add(ImportNote.PICTURES_ANNOTATED_TWICE, annotation.file.whole());
      annotation.boxes.clear();
    }
    annotation.fractions = true;
    for (String cell : row.stream().filter(LabelStudioRegions::isList).toList()) {
      try (JsonParser parser = JsonFields.JSON.createParser(cell)) {
        parser.nextToken();
        JsonFields.forEach(parser, FIELDS, region -> add(region, annotation, all));
      }
    }
  }

  private static void add(JsonFields region, Annotation annotation, Annotations all) {
    annotation.sized(region.number("original_width"), region.number("original_height"));
    String name =
        region.text("rectanglelabels") + region.text("polygonlabels") + region.text("labels");
    BoundingBox bounds =
        region.fields().containsKey("points")
            ? DrawnBox.around(region.numbers("points")).mapped(PERCENT, BoundingBox.WHOLE)
            : rectangle(region, annotation);
    all.add(annotation, new DrawnBox(name, bounds));
  }

  /** A rectangle turns about its first corner, in pixels. */
  private static BoundingBox rectangle(JsonFields region, Annotation annotation) {
    BoundingBox pixels =
        annotation.hasSize() ? new BoundingBox(0, 0, annotation.width, annotation.height) : PERCENT;
    BoundingBox box =
        BoxForm.CORNER_AND_SIZE
            .of(Stream.of("x", "y", "width", "height").mapToDouble(region::number).toArray())
            .mapped(PERCENT, pixels);
    return DrawnBox.aroundTurned(box, region.number("rotation"), box.xmin(), box.ymin())
        .mapped(pixels, BoundingBox.WHOLE);
  }
}
