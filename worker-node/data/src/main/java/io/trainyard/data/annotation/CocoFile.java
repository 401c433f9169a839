package io.trainyard.data.annotation;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.staging.ClassNumbering;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.lang3.StringUtils;

/** Reads one JSON file of COCO, whose three lists may come in any order. */
final class CocoFile {
  private static final Set<String> FIELDS =
      Set.of(
          "id",
          "name",
          "file_name",
          "width",
          "height",
          "image_id",
          "category_id",
          "bbox",
          "caption",
          "iscrowd");
  private static final int MAX_ID_LENGTH = 40;

  private final List<Image> images = new ArrayList<>();
  private final Map<String, String> categories = new LinkedHashMap<>();

  /** By the id of their image, and with the id of their category as their name. */
  private final Map<String, List<DrawnBox>> boxes = new HashMap<>();

  private int entries;
  private boolean hasBoxes;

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
        parser.nextToken();
        JsonFields.forEach(parser, FIELDS, entry -> add(list, entry));
      }
    }
    // Files with captions, and those of a competition's test, list pictures without their objects.
    if (hasBoxes) {
      all.declared.addAll(categories.values().stream().limit(ClassNumbering.MAX_CLASSES).toList());
      images.forEach(image -> all.of(image.file, file).ifPresent(own -> fill(own, image, all)));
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
      case "categories" -> categories.put(id(entry, "id"), entry.text("name").strip());
      case "annotations" -> {
        double[] numbers = entry.numbers("bbox");
        if (numbers.length == 0 && entry.fields().containsKey("caption")) {
          return;
        }
        hasBoxes |= numbers.length > 0;
        boolean crowd = entry.text("iscrowd").matches("1|true");
        boxes
            .computeIfAbsent(id(entry, "image_id"), image -> new ArrayList<>())
            .add(
                new DrawnBox(id(entry, "category_id"), BoxForm.CORNER_AND_SIZE.of(numbers), crowd));
      }
      default -> {
        return;
      }
    }
    Annotations.checkCount(++entries);
  }

  /** Scripts that use pandas write the id 7 as 7.0. */
  private static String id(JsonFields entry, String field) {
    return StringUtils.right(entry.text(field), MAX_ID_LENGTH).replaceFirst("\\.0$", "");
  }

  private void fill(Annotation annotation, Image image, Annotations all) {
    annotation.sized(image.width, image.height);
    for (DrawnBox box : boxes.getOrDefault(image.id, List.of())) {
      if (!categories.containsKey(box.name())) {
        all.notes.add(ImportNote.CLASS_NAMES_MISSING, annotation.file.whole());
      }
      all.add(
          annotation,
          new DrawnBox(categories.getOrDefault(box.name(), box.name()), box.bounds(), box.crowd()));
    }
  }
}
