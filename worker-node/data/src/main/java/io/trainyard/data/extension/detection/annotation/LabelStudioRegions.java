package io.trainyard.data.extension.detection.annotation;

import com.fasterxml.jackson.core.JsonParser;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.data.folder.BoxForm;
import io.trainyard.data.table.predict.TableRows;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the cells in which Label Studio lists rectangles and polygons as JSON, in percent. */
final class LabelStudioRegions {
  private static final Pattern START =
      Pattern.compile("\\[\\s*\\{[^{}]*[\"'](x|points|rle)[\"']\\s*:");
  private static final Set<String> FIELDS =
      JsonFields.names(
          "x y width height radiusX radiusY rotation points original_width original_height"
              + " labels rectanglelabels polygonlabels ellipselabels brushlabels keypointlabels");
  private static final BoundingBox PERCENT = new BoundingBox(0, 0, 100, 100);

  private final Annotations all;
  private final int id;
  private final int cancelled;
  private final int time;
  private final Map<Annotation, String> times = new HashMap<>();

  LabelStudioRegions(BoxTable table, Annotations all) {
    this.all = all;
    this.id = table.find("annotationid");
    this.cancelled = table.find("wascancelled|skipped");
    this.time = table.find("updatedat", "createdat");
  }

  static boolean areIn(TableRows rows) throws IOException {
    AtomicBoolean found = new AtomicBoolean();
    rows.forEach(
        row -> found.compareAndSet(false, row.stream().anyMatch(LabelStudioRegions::isList)));
    return found.get();
  }

  private static boolean isList(String cell) {
    return START.matcher(cell).lookingAt();
  }

  /** A picture has a row for each annotation, and one without an id if it has none. */
  void add(List<String> row, Supplier<Optional<Annotation>> picture) throws IOException {
    List<String> lists = row.stream().filter(LabelStudioRegions::isList).toList();
    boolean open = id >= 0 && row.get(id).isBlank() && lists.isEmpty();
    boolean skipped = open || BoxTable.cell(row, cancelled).matches("(?i)true|1");
    Annotation annotation = skipped ? null : picture.get().orElse(null);
    if (annotation == null || !isNewest(annotation, BoxTable.cell(row, time))) {
      return;
    }
    annotation.boxes.clear();
    annotation.marks.clear();
    annotation.fault = Optional.empty();
    annotation.fractions = true;
    for (String cell : lists) {
      try (JsonParser parser = JsonFields.JSON.createParser(cell)) {
        parser.nextToken();
        JsonFields.forEach(parser, FIELDS, region -> add(region, annotation));
      }
    }
  }

  /** Label Studio writes the newest first, so that one counts unless the times say otherwise. */
  private boolean isNewest(Annotation annotation, String when) {
    String known = times.putIfAbsent(annotation, when);
    if (known == null) {
      return true;
    }
    all.notes.add(ImportNote.NEWEST_ANNOTATION_USED, annotation.picture.whole());
    return when.matches("\\d{4}-.*")
        && when.compareTo(known) > 0
        && times.replace(annotation, known, when);
  }

  private void add(JsonFields region, Annotation annotation) {
    annotation.sized(region.number("original_width"), region.number("original_height"));
    String name =
        region.fields().keySet().stream()
            .filter(field -> field.endsWith("labels"))
            .map(region::text)
            .collect(Collectors.joining());
    if (region.has("points")) {
      BoundingBox outline = DrawnBox.around(region.numbers("points"));
      all.add(annotation, DrawnBox.ofObject(name, outline.mapped(PERCENT, BoundingBox.WHOLE)));
    } else if (region.has("height") || region.has("radiusX")) {
      all.add(annotation, DrawnBox.ofObject(name, around(region, annotation)));
    } else {
      all.mark(annotation, name);
    }
  }

  /**
   * Both turn about x and y, in pixels: the first corner of a rectangle, or an ellipse's centre.
   */
  private static BoundingBox around(JsonFields region, Annotation annotation) {
    BoundingBox pixels =
        annotation.hasSize() ? new BoundingBox(0, 0, annotation.width, annotation.height) : PERCENT;
    double x = region.number("x");
    double y = region.number("y");
    BoundingBox box =
        region.has("height")
            ? BoxForm.CORNER_AND_SIZE.of(x, y, region.number("width"), region.number("height"))
            : BoxForm.CENTRE_AND_SIZE.of(
                x, y, 2 * region.number("radiusX"), 2 * region.number("radiusY"));
    BoundingBox pivot = new BoundingBox(x, y, x, y).mapped(PERCENT, pixels);
    return DrawnBox.aroundTurned(
            box.mapped(PERCENT, pixels), region.number("rotation"), pivot.xmin(), pivot.ymin())
        .mapped(pixels, BoundingBox.WHOLE);
  }
}
