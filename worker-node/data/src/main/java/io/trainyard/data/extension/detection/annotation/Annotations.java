package io.trainyard.data.extension.detection.annotation;

import com.fasterxml.jackson.core.JacksonException;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.cell.WordIndex;
import java.io.CharConversionException;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipException;
import org.apache.commons.io.function.IOConsumer;
import org.jspecify.annotations.Nullable;

/** The annotations of an archive in one format, as its reader finds them. Not thread-safe. */
final class Annotations {
  /** All boxes are in memory, with about 200 bytes each. */
  static final int MAX_BOXES = 500_000;

  /** Tools round fractions, and let boxes reach a little over the edge. */
  private static final double MAX_FRACTION = 1.1;

  /** The class of boxes that have none. */
  private static final String UNNAMED = "object";

  final String format;
  final AnnotationFiles files;
  final Map<ArchivePath, Annotation> ofPictures = new HashMap<>();
  final CountedNotes notes = new CountedNotes();
  final List<DatasetFault> faults = new ArrayList<>();

  /** The classes that the files list, with or without boxes. */
  final Set<String> declared = new LinkedHashSet<>();

  Optional<TrainyardException> suspicion = Optional.empty();

  /** A reason only if boxes are expected, because any table may lie beside pictures. */
  Optional<TrainyardException> unreadTable = Optional.empty();

  private final Map<String, String> names = new HashMap<>();
  private final Set<String> boxed = new HashSet<>();
  private int boxes;

  /** The pictures of the file that is being read, with what earlier files said about them. */
  private Map<ArchivePath, Optional<Annotation>> earlier = new HashMap<>();

  Annotations(String format, AnnotationFiles files) {
    this.format = format;
    this.files = files;
  }

  /** Lets a reader read each file; one that it cannot read is a fault, and annotates nothing. */
  void read(List<ArchivePath> paths, IOConsumer<ArchivePath> reader) throws IOException {
    for (ArchivePath path : paths) {
      earlier = new HashMap<>();
      int boxesBefore = boxes;
      try {
        reader.accept(path);
        decideUnit();
      } catch (AnnotationFiles.TooLargeException e) {
        faults.add(
            DatasetFault.ofFile(path.toString(), ImportNote.FAULT_ANNOTATION_TOO_LARGE.sentence()));
      } catch (MalformedAnnotationException e) {
        discard(boxesBefore, e.in(path));
      } catch (JacksonException | CharConversionException | ZipException | EOFException e) {
        String why = ImportNote.FAULT_NO_ANNOTATION.sentence(format);
        discard(boxesBefore, DatasetFault.ofFile(path.toString(), why));
      }
    }
  }

  private void discard(int boxesBefore, DatasetFault fault) {
    boxes = boxesBefore;
    earlier.forEach((picture, old) -> ofPictures.compute(picture, (same, now) -> old.orElse(null)));
    faults.add(fault);
  }

  /** Notes what is wrong with a file that seems to have boxes, in case no other file has any. */
  void suspect(TrainyardException refusal) {
    suspicion = suspicion.or(() -> Optional.of(refusal));
  }

  /** Returns why the files gave no boxes, if they were meant to. */
  Optional<TrainyardException> obstacle() {
    return notes
        .first(ImportNote.ANNOTATIONS_WITHOUT_PICTURE)
        .map(BoxRefusal.UNMATCHED::of)
        .or(() -> unreadTable)
        .or(() -> faults.stream().findFirst().map(this::refusal));
  }

  TrainyardException refusal(DatasetFault fault) {
    return fault.line() == null
        ? BoxRefusal.UNREADABLE.of(fault.file(), format)
        : BoxRefusal.FAULTY.of(fault.place(), fault.why());
  }

  /** Formats that usually have pixels are also written with fractions, as by Open Images. */
  private void decideUnit() {
    List<Annotation> own =
        earlier.keySet().stream().map(ofPictures::get).filter(any -> !any.boxes.isEmpty()).toList();
    long small = own.stream().filter(Annotations::hasFractions).count();
    own.forEach(annotation -> annotation.fractions |= Shares.isMost(small, own.size()));
  }

  private static boolean hasFractions(Annotation one) {
    return one.boxes.stream().flatMapToDouble(DrawnBox::values).allMatch(n -> n <= MAX_FRACTION);
  }

  /**
   * Returns the annotation that a file's boxes for a picture belong in. It is empty if the picture
   * is missing, or if another file or path fits it better.
   */
  Optional<Annotation> of(String written, ArchivePath file) {
    PictureIndex.Match match = files.index.find(written, file).orElse(null);
    if (match == null) {
      notes.add(ImportNote.ANNOTATIONS_WITHOUT_PICTURE, written);
      return Optional.empty();
    }
    Annotation known = ofPictures.get(match.picture());
    if (known != null && known.file.equals(file) && known.written.equals(match.written())) {
      return Optional.of(known);
    }
    // Beside train.json and val.json, all.json would hide the splits.
    int fit =
        4 * match.fit()
            + (SplitName.of(file.file()).isPresent() ? 2 : 0)
            + (match.foreign() ? 0 : 1);
    if (known != null) {
      notes.add(ImportNote.PICTURES_ANNOTATED_TWICE, match.picture().whole());
      if (known.fit >= fit) {
        return Optional.empty();
      }
    } else if (match.foreign()) {
      notes.add(ImportNote.PICTURES_FOUND_BY_NAME, written);
    }
    Annotation annotation = new Annotation(file, match.picture(), match.written(), fit);
    earlier.putIfAbsent(match.picture(), Optional.ofNullable(known));
    ofPictures.put(match.picture(), annotation);
    return Optional.of(annotation);
  }

  /** Throws INVALID_DATASET if there are too many boxes or classes. */
  void add(Annotation annotation, DrawnBox box) {
    checkCount(++boxes);
    String written = box.name().strip();
    String name = ClassNumbering.isValidName(written) ? written : WordIndex.visible(written);
    if (!ClassNumbering.isValidName(name)) {
      notes.add(ImportNote.BOXES_WITHOUT_CLASS, annotation.file.whole());
      name = UNNAMED;
    }
    if (!box.values().allMatch(Double::isFinite)) {
      annotation.lose(name);
      return;
    }
    if (!box.isCrowd()) {
      boxed.add(name);
    }
    annotation.boxes.add(box.with(names.computeIfAbsent(name, same -> same), box.kind()));
    if (names.size() > ClassNumbering.MAX_CLASSES) {
      throw DatasetErrors.invalidFile(ReasonCode.TOO_MANY_CLASSES, ClassNumbering.MAX_CLASSES);
    }
  }

  /** Leaves a picture out because one of its boxes cannot be read. */
  void fail(Annotation annotation, long line, @Nullable String column, String why) {
    checkCount(++boxes);
    annotation.fail(DatasetFault.ofLine(annotation.file.toString(), line, column, why));
  }

  /** Notes a shape that has no box. It may be a part of an object, or stand for one. */
  void mark(Annotation annotation, String name) {
    if (annotation.marks.size() < ClassNumbering.MAX_CLASSES && ClassNumbering.isValidName(name)) {
      annotation.marks.add(name);
    }
  }

  /**
   * Returns why a picture is left out. A mark is an object if only other pictures box its class.
   */
  Optional<DatasetFault> faultOf(Annotation annotation) {
    // A class that has only crowds, such as "ignore", is not learned.
    if (annotation.boxes.stream().anyMatch(box -> !box.isCrowd())) {
      annotation.boxes.removeIf(box -> !boxed.contains(box.name()));
    }
    annotation.marks.removeAll(annotation.classes());
    annotation.marks.stream().filter(boxed::contains).forEach(annotation::lose);
    return annotation.fault;
  }

  long usablePictures() {
    return pictures() - ofPictures.values().stream().filter(any -> any.fault.isPresent()).count();
  }

  /** Throws INVALID_DATASET if a reader holds too many boxes, pictures or classes. */
  static void checkCount(int entries) {
    if (entries > MAX_BOXES) {
      throw BoxRefusal.TOO_MANY.of(MAX_BOXES);
    }
  }

  /** Returns how many pictures have an annotation, or 0 if none of them has a box. */
  int pictures() {
    return boxes == 0 ? 0 : ofPictures.size();
  }
}
