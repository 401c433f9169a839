package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.LeftOutFiles;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.Nullable;

/**
 * The files of one kind in an untrusted zip archive, with their splits and labels. Not thread-safe.
 *
 * @param zip opens the entries; the caller limits how much they unpack to
 * @param test whether it has the test files
 */
public record LabelledArchive(UntrustedZipFile zip, FileKind kind, FilePlaces places, boolean test)
    implements AutoCloseable {

  public interface Visitor {
    void visit(ArchivePath path, SplitAndClass place, ZipEntry entry) throws IOException;
  }

  /**
   * Opens an archive and finds out where its files belong.
   *
   * @param folder for tables that are unpacked meanwhile
   * @param knownClasses the classes of the training files, if these are the test files; else null
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET if it is no zip archive,
   *     or if nothing tells the classes
   */
  public static LabelledArchive open(
      DatasetFile file,
      FileKind kind,
      Path folder,
      @Nullable Collection<String> knownClasses,
      LabelChoice label)
      throws IOException {

    FolderLayout layout =
        new FolderLayout(knownClasses == null ? List.of() : knownClasses, label.classLevel());
    boolean test = knownClasses != null;
    UntrustedZipFile zip = UntrustedZipFile.open(file);
    FilePlaces places =
        CloseOnFailure.get(zip, () -> new FilePlaces(zip, folder, kind, layout, label, test));
    return new LabelledArchive(zip, kind, places, test);
  }

  /**
   * Visits all files of the kind that have a label. The paths of test files begin with the archive.
   *
   * @return sentences about where the labels come from and what was left out
   */
  public List<String> forEach(Visitor visitor) throws IOException {
    LeftOutFiles others = new LeftOutFiles();
    LeftOutFiles withoutClass = new LeftOutFiles();
    zip.forEach((path, entry) -> {
      SplitAndClass place = kind.counts(path) ? places.find(path) : null;
      if (place == null) {
        if (!places.isUsed(path)) {
          others.add(path);
        }
      } else if (place.className().isEmpty()) {
        withoutClass.add(path);
      } else if (test) {
        visitor.visit(
            ArchivePath.parse(zip.file().name() + "/" + path.whole()),
            new SplitAndClass(Split.TEST, place.className(), place.group()),
            entry);
      } else {
        visitor.visit(path, place, entry);
      }
    });
    List<String> notes = new ArrayList<>();
    zip.note().ifPresent(notes::add);
    notes.addAll(places.notes());

    addNote(withoutClass, "%s without a class", "%s without a class", notes);
    addNote(others, "file that is no %s", "files that are no %s", notes);
    return notes;
  }

  private void addNote(LeftOutFiles files, String one, String several, List<String> notes) {
    if (files.count() > 0) {
      notes.add(
          files.words(
              String.format(one + " was left out", kind.one()),
              String.format(several + " were left out", kind.several())));
    }
  }

  public boolean hasClassFolders() {
    return places.hasClassFolders();
  }

  /** The number of files of the kind, with or without a label. */
  public int files() throws IOException {
    return (int) zip.count(kind::counts);
  }

  /** Visits some files from all parts of the archive, with or without a label. */
  public void forSome(int count, Visitor visitor) throws IOException {
    long step = Math.max(1, files() / count);
    long[] at = {0};
    zip.forEach((path, entry) -> {
      if (kind.counts(path) && at[0]++ % step == 0) {
        visitor.visit(path, places.find(path), entry);
      }
    });
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
