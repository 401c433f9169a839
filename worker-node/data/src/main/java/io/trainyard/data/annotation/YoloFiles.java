package io.trainyard.data.annotation;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.data.archive.ArchivePath;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads YOLO's text file of each picture. A line is the number of a class, and the centre and size
 * of a box or the points of a polygon, as fractions of the picture.
 */
final class YoloFiles {
  private static final Pattern BLANKS = Pattern.compile("\\s+");
  private static final int BOX_NUMBERS = 4;
  private static final int MAX_NAME_FILES = 200;

  private final Annotations all;
  private final Map<ArchivePath, YoloNames> lists = new LinkedHashMap<>();

  private YoloFiles(Annotations all) {
    this.all = all;
  }

  static Annotations readAll(AnnotationFiles files) throws IOException {
    YoloFiles yolo = new YoloFiles(new Annotations("YOLO", files));
    yolo.all.read(
        files.named(YoloNames.FILES).stream().limit(MAX_NAME_FILES).toList(),
        file -> yolo.lists.put(file, YoloNames.read(files, file)));
    yolo.all.read(files.named(".*\\.txt"), yolo::read);
    return yolo.all;
  }

  private void read(ArchivePath file) throws IOException {
    List<double[]> lines =
        all.files
            .lines(file)
            // One more than a picture may have is enough to leave it out.
            .limit(PredictedObjects.MAX_BOXES + 1)
            .map(line -> BLANKS.splitAsStream(line).mapToDouble(DrawnBox::number).toArray())
            .toList();
    boolean valid = lines.stream().allMatch(YoloFiles::isObject);
    if (all.files.index.find(file.file(), file).isEmpty() && (!valid || lines.isEmpty())) {
      return; // A list or a README.
    }
    if (!valid) {
      throw new MalformedAnnotationException("a line is no class with a box", null);
    }
    all.of(file.file(), file).ifPresent(annotation -> fill(annotation, lines));
  }

  private static boolean isObject(double[] line) {
    return line.length > BOX_NUMBERS
        && line[0] >= 0
        && line[0] == (int) line[0]
        && Arrays.stream(line).allMatch(Double::isFinite);
  }

  private void fill(Annotation annotation, List<double[]> lines) {
    YoloNames names = namesFor(annotation.file);
    annotation.fractions = true;
    for (double[] line : lines) {
      int number = (int) line[0];
      double[] rest = Arrays.copyOfRange(line, 1, line.length);
      // A fifth number is the confidence of a model, or the id of a track.
      boolean polygon = rest.length > BOX_NUMBERS && rest.length % 2 == 0 && !names.keypoints();
      if (!names.names().containsKey(number)) {
        all.notes.add(ImportNote.CLASS_NAMES_MISSING, annotation.file.whole());
      }
      all.add(
          annotation,
          new DrawnBox(
              names.names().getOrDefault(number, Integer.toString(number)),
              polygon ? DrawnBox.around(rest) : BoxForm.CENTRE_AND_SIZE.of(rest)));
    }
  }

  /** Takes the nearest list, because the parts of a merged dataset number their classes apart. */
  private YoloNames namesFor(ArchivePath file) {
    YoloNames nearest =
        lists.entrySet().stream()
            .filter(list -> !list.getValue().names().isEmpty())
            .max(Comparator.comparingInt(list -> nearness(list.getKey(), file)))
            .map(Map.Entry::getValue)
            .orElse(YoloNames.NONE);
    all.declared.addAll(nearest.names().values());
    return nearest;
  }

  private static int nearness(ArchivePath list, ArchivePath file) {
    int mismatch = Arrays.mismatch(list.folders().toArray(), file.folders().toArray());
    int common = mismatch < 0 ? list.folders().size() : mismatch;
    boolean above = common == list.folders().size();
    return 4 * common + (above ? 2 : 0) + (list.file().matches("data(set)?\\.ya?ml") ? 1 : 0);
  }
}
