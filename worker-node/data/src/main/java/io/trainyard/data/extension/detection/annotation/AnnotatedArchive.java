package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.NamingNotes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import org.apache.commons.io.function.IOFunction;

/** The pictures of an untrusted archive with their boxes, in the format that has the most. */
public final class AnnotatedArchive {
  /** Of formats with equally many pictures, the first one counts. */
  private static final List<IOFunction<AnnotationFiles, Annotations>> FORMATS =
      List.of(
          CocoFile::readAll,
          VocFile::readAll,
          CvatFile::readAll,
          YoloFiles::readAll,
          BoxTable::readAll);

  private static final Set<String> LIMITS =
      Set.of(BoxRefusal.TOO_MANY.code(), ReasonCode.TOO_MANY_CLASSES.name());
  private static final int MAX_NAMED = 3;

  private final List<String> unused = new ArrayList<>();
  private Annotations taken;
  private Optional<TrainyardException> suspicion = Optional.empty();
  private Optional<TrainyardException> obstacle = Optional.empty();

  public record Picture(ArchivePath path, ZipEntry entry, Split split, Annotation annotation) {}

  /**
   * Reads all annotations, but no picture. Blocking.
   *
   * @param folder for tables that are unpacked meanwhile
   */
  public AnnotatedArchive(UntrustedZipFile zip, Path folder) throws IOException {
    AnnotationFiles files = new AnnotationFiles(zip, folder);
    taken = new Annotations("", files);
    TrainyardException excess = null;
    for (IOFunction<AnnotationFiles, Annotations> format : FORMATS) {
      try {
        consider(format.apply(files));
      } catch (TrainyardException e) {
        CodedReason reason = e.problem().codedReason();
        if (reason == null || !LIMITS.contains(reason.code())) {
          throw e;
        }
        excess = e;
      }
    }
    // A format that exceeds a limit does not matter if another one can take its place.
    if (excess != null && !annotatesMostPictures()) {
      throw excess;
    }
    unused.remove(taken.format);
  }

  private void consider(Annotations read) {
    if (read.pictures() > 0) {
      unused.add(read.format);
      taken = !hasBoxes() || read.usablePictures() > taken.usablePictures() ? read : taken;
    }
    suspicion = suspicion.or(() -> read.suspicion);
    obstacle = obstacle.or(read::obstacle);
  }

  public BoxLabel label() {
    return new BoxLabel(taken.format);
  }

  public boolean hasBoxes() {
    return taken.pictures() > 0;
  }

  public boolean annotatesMostPictures() {
    return Shares.isMost(taken.pictures(), taken.files.pictures.size());
  }

  /**
   * Returns whether the names of the pictures are no classes, even if they look like some: they
   * only tell which pictures have objects, or many pictures show several classes.
   */
  public boolean outweighsNames() {
    List<Annotation> boxed =
        taken.ofPictures.values().stream().filter(any -> !any.boxes.isEmpty()).toList();
    long mixed = boxed.stream().filter(any -> any.classes().size() > 1).count();
    long names =
        boxed.stream()
            .map(any -> any.picture.file().replaceFirst("\\d+\\.\\w+$", ""))
            .distinct()
            .count();
    return annotatesMostPictures() && (names == 1 || Shares.exceeds(mixed, boxed.size(), 10));
  }

  /**
   * Returns why there are no boxes, if that is known.
   *
   * @param expected whether the archive is known to have boxes; if not, a broken file is no reason
   */
  public Optional<TrainyardException> obstacle(boolean expected) {
    return suspicion.or(() -> obstacle.filter(any -> expected));
  }

  /** Returns the pictures that have an annotation, and notes all else. Call it once, with boxes. */
  public List<Picture> pictures(DatasetFaults faults, List<String> notes) throws IOException {
    Function<ArchivePath, Split> splits = AnnotatedSplits.of(taken);
    List<Picture> pictures = new ArrayList<>();
    taken.files.pictures.forEach((path, entry) -> {
      Annotation annotation = taken.ofPictures.get(path);
      if (annotation == null) {
        taken.notes.add(ImportNote.PICTURES_WITHOUT_ANNOTATION, path.whole());
      } else if (taken.faultOf(annotation).isPresent()) {
        faults.add(annotation.fault.orElseThrow());
      } else {
        pictures.add(new Picture(path, entry, splits.apply(path), annotation));
      }
    });
    taken.faults.forEach(faults::add);
    pictures.stream()
        .filter(picture -> !picture.annotation.boxes.isEmpty())
        .limit(1)
        .map(first -> CountedNotes.shown(first.annotation.file.whole()))
        .forEach(file -> notes.add(ImportNote.BOXES_READ.sentence(taken.format, file)));
    NamingNotes.of(ImportNote.BOX_FORMATS_UNUSED, unused, MAX_NAMED).ifPresent(notes::add);
    notes.addAll(taken.notes.sentences());
    return pictures;
  }

  /** Returns the classes that the files list, with or without boxes. */
  public Set<String> declaredClasses() {
    return taken.declared;
  }
}
