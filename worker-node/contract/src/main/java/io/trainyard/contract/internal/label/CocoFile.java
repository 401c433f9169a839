package io.trainyard.contract.internal.label;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.PictureUse;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Saves the objects in pictures as a dataset in COCO format, which labelling tools import. */
public final class CocoFile {
  private CocoFile() {}

  /** A picture with its predicted boxes, in pixels. */
  public record Picture(PictureUse size, List<ObjectBox> boxes) {}

  /** Returns whether a file's name asks for this format. */
  public static boolean matches(Path file) {
    return file.toString().toLowerCase(Locale.ROOT).endsWith(".coco.json");
  }

  /**
   * Returns the content. Pictures are named by their paths from the innermost folder that has them
   * all.
   *
   * @param classes all classes of the model, which get the ids from 1
   * @param pictures at least one
   */
  public static byte[] of(List<String> classes, Map<Path, Picture> pictures) {
    Path folder =
        commonFolder(pictures.keySet())
            .orElseThrow(() ->
                new TrainyardException(
                    ErrorCode.INVALID_REQUEST,
                    "The pictures of a COCO file must be on one drive."));
    Map<String, Picture> named = new LinkedHashMap<>();
    pictures.forEach((file, one) -> named.put(folder.relativize(absolute(file)).toString(), one));
    return ofNames(classes, named);
  }

  public static byte[] ofNames(List<String> classes, Map<String, Picture> pictures) {
    List<Object> images = new ArrayList<>();
    List<Object> annotations = new ArrayList<>();
    pictures.forEach((file, picture) -> {
      int id = images.size() + 1;
      PictureUse size = picture.size();
      String name = file.replace(File.separatorChar, '/');
      images.add(
          sorted(
              Map.of("id", id, "file_name", name, "width", size.width(), "height", size.height())));
      for (ObjectBox box : picture.boxes()) {
        annotations.add(
            annotation(annotations.size() + 1, id, classes.indexOf(box.label()) + 1, box));
      }
    });
    return Json.bytes(
        sorted(
            Map.of(
                "info", Map.of("description", "Predictions of Trainyard"),
                "licenses", List.of(),
                "categories",
                    IntStream.range(0, classes.size())
                        .mapToObj(i ->
                            sorted(
                                Map.of("id", i + 1, "name", classes.get(i), "supercategory", "")))
                        .toList(),
                "images", images,
                "annotations", annotations)));
  }

  private static Map<String, Object> annotation(int id, int image, int category, ObjectBox box) {
    BoundingBox bounds = box.bounds();
    return sorted(
        Map.of(
            "id",
            id,
            "image_id",
            image,
            "category_id",
            category,
            "bbox",
            List.of(box.xmin(), box.ymin(), rounded(bounds.width()), rounded(bounds.height())),
            "area",
            rounded(bounds.area()),
            "score",
            Objects.requireNonNull(box.probability()),
            "iscrowd",
            0,
            "segmentation",
            List.of()));
  }

  /** Removes the noise of floating-point subtraction. */
  private static double rounded(double value) {
    return Math.round(value * 100) / 100.0;
  }

  private static Map<String, Object> sorted(Map<String, Object> fields) {
    return new TreeMap<>(fields);
  }

  /** Returns the innermost folder that has all files; empty without files, or on several drives. */
  public static Optional<Path> commonFolder(Set<Path> files) {
    return files.stream()
        .limit(1)
        .flatMap(
            first -> Stream.iterate(absolute(first).getParent(), Objects::nonNull, Path::getParent))
        .filter(folder -> areIn(folder, files))
        .findFirst();
  }

  private static boolean areIn(Path folder, Set<Path> files) {
    return files.stream().allMatch(file -> absolute(file).startsWith(folder));
  }

  private static Path absolute(Path file) {
    return file.toAbsolutePath().normalize();
  }
}
