package io.trainyard.data.extension.detection.annotation;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.extension.detection.annotation.DrawnBox.Kind;
import io.trainyard.data.folder.BoxForm;
import io.trainyard.data.staging.ClassNumbering;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.lang3.StringUtils;

/** Reads one JSON file of COCO, whose three lists may come in any order. */
final class CocoFile {
  private static final Set<String> FIELDS =
      JsonFields.names(
          "id name file_name width height image_id category_id bbox caption iscrowd"
              + " segmentation segmentation. attributes. attributes.rotation");
  private static final int MAX_ID_LENGTH = 40;

  /** A script may repeat an image for each of its boxes. */
  private final Set<Image> images = new LinkedHashSet<>();

  private final Map<String, String> categories = new LinkedHashMap<>();

  /** By the id of their image, and with the id of their category as their name. */
  private final Map<String, List<Entry>> boxes = new LinkedHashMap<>();

  private final UniqueIds imageIds = new UniqueIds("images");
  private final UniqueIds categoryIds = new UniqueIds("categories");
  private int entries;
  private boolean hasBoxes;
  private boolean onlyCrowds = true;
  private boolean ofLabelStudio;

  private record Entry(DrawnBox box, Shape shape) {}

  private enum Shape {
    NONE,
    RECTANGLE,
    OUTLINE,
    /** CVAT, which is known by its attributes, gives every mask iscrowd. */
    MASK_OF_CVAT
  }

  private record Image(String id, String file, double width, double height) {}

  private CocoFile() {}

  static Annotations readAll(AnnotationFiles files) throws IOException {
    Annotations all = new Annotations("COCO", files);
    all.read(files.named(".*\\.json"), file -> new CocoFile().read(file, all));
    return all;
  }

  private void read(ArchivePath file, Annotations all) throws IOException {
    try (InputStream in = all.files.open(file);
        JsonParser parser = JsonFields.JSON.createParser(in)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return;
      }
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        String list = name;
        if (parser.nextToken() == JsonToken.START_OBJECT && name.equals("info")) {
          JsonFields info = JsonFields.read(parser, Set.of("contributor"), "");
          ofLabelStudio = info.text("contributor").equals("Label Studio");
        }
        JsonFields.forEach(parser, FIELDS, entry -> add(list, entry));
      }
    } catch (JsonParseException e) {
      throw new MalformedAnnotationException(
          e.getLocation().getLineNr(), ImportNote.FAULT_SYNTAX.sentence("JSON"), e);
    }
    // Files with captions, and those of a competition's test, list pictures without their objects.
    if (hasBoxes && !images.isEmpty()) {
      checkIds(file, all);
      all.declared.addAll(categories.values().stream().limit(ClassNumbering.MAX_CLASSES).toList());
      Set<Annotation> filled = new HashSet<>();
      for (Image image : images) {
        all.of(image.file, file).ifPresent(own -> fill(own, image, !filled.add(own), all));
      }
      images.forEach(image -> boxes.remove(image.id));
      for (String id : boxes.keySet()) {
        all.notes.add(ImportNote.ANNOTATIONS_WITHOUT_PICTURE, "image_id " + id);
      }
    }
  }

  private void checkIds(ArchivePath file, Annotations all) throws MalformedAnnotationException {
    images.forEach(image -> imageIds.add(image.id, image.file));
    Optional<String> why = imageIds.fault().or(categoryIds::fault);
    if (why.isPresent()) {
      all.suspect(BoxRefusal.FAULTY.of(file.toString(), why.get()));
      throw new MalformedAnnotationException(0, why.get(), null);
    }
  }

  private void add(String list, JsonFields entry) {
    switch (list) {
      case "images" ->
          images.add(
              new Image(
                  id(entry, "id"),
                  entry.text("file_name"),
                  entry.number("width"),
                  entry.number("height")));
      case "categories" -> {
        categories.put(id(entry, "id"), entry.text("name").strip());
        categoryIds.add(id(entry, "id"), entry.text("name").strip());
      }
      case "annotations" -> {
        Shape shape = shapeOf(entry);
        if (shape == Shape.NONE && entry.has("caption")) {
          return;
        }
        boolean crowd = entry.text("iscrowd").matches("1|1\\.0|true");
        hasBoxes |= shape != Shape.NONE;
        onlyCrowds &= crowd;
        DrawnBox box =
            boxOf(entry, shape).with(id(entry, "category_id"), crowd ? Kind.CROWD : Kind.OBJECT);
        String image = id(entry, "image_id");
        boxes.computeIfAbsent(image, none -> new ArrayList<>()).add(new Entry(box, shape));
      }
      default -> {
        return;
      }
    }
    Annotations.checkCount(++entries);
  }

  private static Shape shapeOf(JsonFields entry) {
    if (entry.has("segmentation.")) {
      return entry.has("attributes.") ? Shape.MASK_OF_CVAT : Shape.OUTLINE;
    }
    if (!entry.text("segmentation").isEmpty()) {
      return Shape.OUTLINE;
    }
    return entry.text("bbox").isEmpty() ? Shape.NONE : Shape.RECTANGLE;
  }

  /** The bbox of an outline surrounds it, however it was turned. */
  private static DrawnBox boxOf(JsonFields entry, Shape shape) {
    DrawnBox box = DrawnBox.of("", BoxForm.CORNER_AND_SIZE, entry.numbers("bbox"));
    if (box.bounds().area() > 0) {
      return shape == Shape.RECTANGLE ? box.turned(entry.number("attributes.rotation")) : box;
    }
    double[] polygon = entry.numbers("segmentation");
    return polygon.length > 0 && polygon.length < JsonFields.MAX_VALUES
        ? DrawnBox.ofObject("", DrawnBox.around(polygon))
        : box;
  }

  /** Scripts that use pandas write the id 7 as 7.0. */
  private static String id(JsonFields entry, String field) {
    return StringUtils.right(entry.text(field), MAX_ID_LENGTH).replaceFirst("\\.0$", "");
  }

  /** Label Studio lists a picture for each of its annotations, the newest first. */
  private void fill(Annotation annotation, Image image, boolean again, Annotations all) {
    if (again && ofLabelStudio) {
      all.notes.add(ImportNote.NEWEST_ANNOTATION_USED, annotation.picture.whole());
      return;
    }
    annotation.sized(image.width, image.height).upright = ofLabelStudio;
    for (Entry entry : boxes.getOrDefault(image.id, List.of())) {
      DrawnBox box = named(entry, annotation, all);
      if (entry.shape == Shape.NONE) {
        all.notes.add(ImportNote.BOXES_WITHOUT_AREA, annotation.picture.whole());
        Annotations.checkCount(++entries);
        all.mark(annotation, box.name());
      } else {
        all.add(annotation, box);
      }
    }
  }

  private DrawnBox named(Entry entry, Annotation annotation, Annotations all) {
    String id = entry.box.name();
    if (!categories.containsKey(id)) {
      all.notes.add(ImportNote.CLASS_NAMES_MISSING, annotation.file.whole());
    }
    Kind kind = ofLabelStudio && entry.shape == Shape.OUTLINE ? Kind.STRETCHED : entry.box.kind();
    if (kind == Kind.CROWD && (onlyCrowds || entry.shape == Shape.MASK_OF_CVAT)) {
      all.notes.add(ImportNote.MASKS_AS_OBJECTS, annotation.picture.whole());
      kind = Kind.OBJECT;
    }
    return entry.box.with(categories.getOrDefault(id, id), kind);
  }
}
