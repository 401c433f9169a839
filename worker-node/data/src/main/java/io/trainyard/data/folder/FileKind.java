package io.trainyard.data.folder;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.staging.DatasetErrors;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Which files of an archive are items, and what sentences call them.
 *
 * @param one the singular noun, such as "picture"
 * @param several the plural noun, such as "pictures"
 * @param formats as in "JPEG, PNG or other pictures", without the last word
 * @param ending of the files in examples, such as "jpg"
 * @param classesFromNames says that the names of the files give the classes
 * @param deeperFolders says that a class has several folders; null to say nothing
 * @param none the reason for an archive without such files; takes its name
 * @param withoutClasses the reason if nothing tells their classes; takes its name
 * @param speakerInNames whether 7_jackson_12 is of the class 7, and not of 7_jackson
 */
public record FileKind(
    Predicate<ArchivePath> isItem,
    String one,
    String several,
    String formats,
    String ending,
    ImportNote classesFromNames,
    @Nullable ImportNote deeperFolders,
    ReasonCode none,
    ReasonCode withoutClasses,
    boolean speakerInNames) {
  public static final FileKind PICTURES =
      new FileKind(
          ArchivePath::isPicture,
          "picture",
          "pictures",
          "JPEG, PNG or other",
          "jpg",
          ImportNote.CLASSES_FROM_NAMES,
          ImportNote.DEEPER_FOLDERS,
          ReasonCode.NO_PICTURES,
          ReasonCode.PICTURES_WITHOUT_CLASSES,
          false);

  public static final FileKind TEXTS =
      new FileKind(
          path -> path.ending().equals("txt"),
          "text",
          "texts",
          ".txt",
          "txt",
          ImportNote.CLASSES_FROM_TEXT_NAMES,
          null,
          ReasonCode.NO_TEXTS,
          ReasonCode.TEXTS_WITHOUT_CLASSES,
          false);

  boolean isTable(ArchivePath path) {
    return (path.isTable() || path.ending().equals("jsonl") || EdgeImpulseLabels.isIndex(path))
        && !counts(path);
  }

  boolean mayHaveBoxes() {
    return none == ReasonCode.NO_PICTURES;
  }

  /** Returns the error for a file that labels parts of items, not whole items. */
  TrainyardException refuseRegions(ArchivePath file) {
    return DatasetErrors.invalidFile(
        mayHaveBoxes() ? ReasonCode.LABELS_ARE_BOXES : ReasonCode.LABELS_ARE_SPANS,
        file.toString());
  }

  boolean counts(ArchivePath path) {
    return isItem.test(path);
  }

  /** A name or path without its ending, if that is one of this kind. */
  String stem(String name) {
    ArchivePath path = new ArchivePath(List.of(), name);
    return path.hasEnding() && counts(path) ? name.substring(0, name.lastIndexOf('.')) : name;
  }
}
