package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.LeftOutFiles;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ItemStaging.DestinationSplit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.Nullable;

/**
 * The files of one kind in an untrusted zip archive, with their splits and labels. Not thread-safe.
 */
public final class LabelledArchive implements AutoCloseable {
  private final UntrustedZipFile zip;
  private final FileKind kind;
  private final FilePlaces places;

  private final boolean test;

  private LabelledArchive(UntrustedZipFile zip, FileKind kind, FilePlaces places, boolean test) {
    this.test = test;
    this.zip = zip;
    this.kind = kind;
    this.places = places;
  }

  /** Receives files one after the other. */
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
    UntrustedZipFile zip = UntrustedZipFile.open(file);
    try {
      FolderLayout layout =
          new FolderLayout(knownClasses == null ? List.of() : knownClasses, label.classLevel());
      boolean test = knownClasses != null;
      return new LabelledArchive(
          zip, kind, new FilePlaces(zip, folder, kind, layout, label, test), test);
    } catch (IOException | RuntimeException e) {
      zip.close();
      throw e;
    }
  }

  /** Opens the entries. The caller limits how much they unpack to. */
  public UntrustedZipFile zip() {
    return zip;
  }

  /**
   * Visits all files of the kind that have a label. The paths of test files begin with the archive.
   *
   * @return sentences about where the labels come from and what was left out
   */
  public List<String> forEach(Visitor visitor) throws IOException {
    LeftOutFiles others =
        new LeftOutFiles(
            "file that is no " + kind.one() + " was",
            "files that are no " + kind.several() + " were");
    LeftOutFiles withoutClass =
        new LeftOutFiles(
            kind.one() + " without a class was", kind.several() + " without a class were");
    zip.forEach(
        (path, entry) -> {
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
                new SplitAndClass(DestinationSplit.TEST, place.className(), place.group()),
                entry);
          } else {
            visitor.visit(path, place, entry);
          }
        });
    List<String> notes = new ArrayList<>();
    zip.note().ifPresent(notes::add);
    notes.addAll(places.notes());
    Stream.of(withoutClass, others)
        .filter(files -> files.count() > 0)
        .map(LeftOutFiles::words)
        .forEach(notes::add);
    return notes;
  }

  FilePlaces places() {
    return places;
  }

  public boolean hasClassFolders() {
    return places.hasClassFolders();
  }

  /** The number of files of the kind, with or without a label. */
  public int files() throws IOException {
    int[] files = {0};
    zip.forEach((path, entry) -> files[0] += kind.counts(path) ? 1 : 0);
    return files[0];
  }

  /** Visits some files from all parts of the archive, with or without a label. */
  public void forSome(int count, Visitor visitor) throws IOException {
    long step = Math.max(1, files() / count);
    long[] at = {0};
    zip.forEach(
        (path, entry) -> {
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
