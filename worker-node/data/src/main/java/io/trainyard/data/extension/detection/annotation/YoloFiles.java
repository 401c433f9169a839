package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.heuristics.Shares;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads YOLO's text file of each picture, whose numbers are fractions of the picture. */
final class YoloFiles {
  private static final int MAX_NAME_FILES = 200;
  private static final Predicate<String> BACKGROUND =
      Pattern.compile("(?i)(^|/)(background|bg|empty|negative)s?[^a-z/]*(/|\\.\\w+$)")
          .asPredicate();

  private final Annotations all;
  private final boolean pose;
  private final Map<ArchivePath, YoloNames> lists = new LinkedHashMap<>();

  // A polygon can look like a pose, but hardly all polygons, and those differ in length.
  private final IntSummaryStatistics lengths = new IntSummaryStatistics();
  private long poses;

  private YoloFiles(AnnotationFiles files, boolean pose) throws IOException {
    this.all = new Annotations("YOLO", files);
    this.pose = pose;
    all.read(
        files.named(YoloNames.FILES).stream().limit(MAX_NAME_FILES).toList(),
        file -> lists.put(file, YoloNames.read(files, file)));
    all.read(files.named(".*\\.txt"), this::read);
    // Beside a class such as "empty", that word tells what a picture shows.
    if (all.faults.isEmpty()
        && all.declared.stream().noneMatch(name -> BACKGROUND.test(name + "/"))) {
      addBackgrounds();
    }
  }

  static Annotations readAll(AnnotationFiles files) throws IOException {
    YoloFiles first = new YoloFiles(files, /* pose= */ false);
    boolean poses =
        first.lengths.getMin() == first.lengths.getMax()
            && Shares.isNearlyAll(first.poses, first.lengths.getCount());
    return poses ? new YoloFiles(files, /* pose= */ true).all : first.all;
  }

  /** Ultralytics needs no file for a background, but a picture may also be yet to be annotated. */
  private void addBackgrounds() {
    for (ArchivePath picture : all.files.pictures.keySet()) {
      if (BACKGROUND.test(picture.whole())) {
        all.ofPictures.computeIfAbsent(picture, same -> new Annotation(same, same, same, 0));
      }
    }
  }

  private void read(ArchivePath file) throws IOException {
    AtomicLong line = new AtomicLong();
    List<YoloRow> rows =
        all.files
            .text(file)
            .lines()
            .map(text -> new YoloRow(line.incrementAndGet(), text.strip()))
            .filter(row -> !row.text.isEmpty())
            // One more than a picture may have is enough to leave it out.
            .limit(PredictedObjects.MAX_BOXES + 1)
            .toList();
    YoloRow invalid = rows.stream().filter(row -> !row.isObject()).findFirst().orElse(null);
    if (all.files.index.find(file.file(), file).isEmpty() && (invalid != null || rows.isEmpty())) {
      return; // A list or a README.
    }
    if (invalid != null) {
      String cause = ImportNote.FAULT_YOLO_ROW.sentence();
      var why = new MalformedAnnotationException(invalid.line, cause, null);
      if (rows.stream().anyMatch(YoloRow::hasFourNumbers)) {
        all.suspect(all.refusal(why.in(file)));
      }
      throw why;
    }
    all.of(file.file(), file).ifPresent(annotation -> fill(annotation, rows));
  }

  private void fill(Annotation annotation, List<YoloRow> rows) {
    YoloNames names = namesFor(annotation.file);
    annotation.fractions = true;
    rows.forEach(row -> lengths.accept(row.rest.length));
    for (YoloRow row : rows) {
      int number = row.classNumber();
      if (!names.names().containsKey(number)) {
        all.notes.add(ImportNote.CLASS_NAMES_MISSING, annotation.file.whole());
      }
      poses += row.mayBePose() ? 1 : 0;
      String name = names.names().getOrDefault(number, Integer.toString(number));
      row.fault()
          .ifPresentOrElse(
              why -> all.fail(annotation, row.line, null, why),
              () ->
                  all.add(annotation, row.box(name, pose || names.keypoints(), lengths.getMax())));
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
