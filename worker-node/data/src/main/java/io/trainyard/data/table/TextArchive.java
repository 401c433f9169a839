package io.trainyard.data.table;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.LeftOutFiles;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ItemStaging.DestinationSplit;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/**
 * The .txt files of an untrusted zip archive, whose folders tell their splits and classes as they
 * do for pictures. Not thread-safe.
 */
public final class TextArchive implements AutoCloseable {
  /** Sets of pictures may have a few .txt files for each picture, with its boxes or captions. */
  private static final int TEXTS_PER_PICTURE = 10;

  private final UntrustedZipFile zip;
  private final FolderLayout layout;

  private TextArchive(UntrustedZipFile zip, FolderLayout layout) {
    this.zip = zip;
    this.layout = layout;
  }

  /** Unpacks a file. */
  @FunctionalInterface
  public interface Content {
    InputStream open() throws IOException;
  }

  /** Receives the files one after the other. */
  @FunctionalInterface
  public interface Visitor {
    void visit(ArchivePath path, DestinationSplit split, String className, Content content)
        throws IOException;
  }

  /** Whether an archive is one of texts, and not of pictures. */
  public static boolean hasTexts(DatasetFile file) throws IOException {
    long[] surplus = {0};
    try (UntrustedZipFile zip = UntrustedZipFile.open(file)) {
      zip.forEach(
          (path, entry) ->
              surplus[0] += isText(path) ? 1 : isPicture(path) ? -TEXTS_PER_PICTURE : 0);
    }
    return surplus[0] > 1;
  }

  /** A file without an ending beside the folders, such as README, says nothing. */
  private static boolean isPicture(ArchivePath path) {
    return path.isPicture() && (path.hasEnding() || !path.file().matches("[A-Z]+"));
  }

  private static boolean isText(ArchivePath path) {
    return path.file().toLowerCase(Locale.ROOT).endsWith(".txt");
  }

  /**
   * Opens an archive and finds out where its texts belong.
   *
   * @param knownClasses the classes of the training texts, if these are the test texts
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET if no folders tell the
   *     classes
   */
  public static TextArchive open(DatasetFile file, Collection<String> knownClasses)
      throws IOException {
    UntrustedZipFile zip = UntrustedZipFile.open(file);
    try {
      return new TextArchive(zip, layout(zip, knownClasses));
    } catch (IOException | RuntimeException e) {
      zip.close();
      throw e;
    }
  }

  private static FolderLayout layout(UntrustedZipFile zip, Collection<String> knownClasses)
      throws IOException {
    FolderLayout layout = new FolderLayout(knownClasses);
    zip.forEach(
        (path, entry) -> {
          if (isText(path)) {
            layout.add(path);
          }
        });
    layout.interpret();
    if (!layout.hasClasses()) {
      throw DatasetErrors.invalidFile(
          "No classes were found for the .txt files in "
              + zip.file().name()
              + ": put them into one folder for each class, such as spam/1.txt and ham/1.txt. If"
              + " they are tables, add one of them.");
    }
    return layout;
  }

  /**
   * Visits all texts that have a class.
   *
   * @return a sentence about the other files, if there are any
   */
  public Optional<String> forEach(Visitor visitor) throws IOException {
    LeftOutFiles others = new LeftOutFiles("file", "files");
    zip.forEach(
        (path, entry) -> {
          Optional<SplitAndClass> place =
              Optional.of(path).filter(TextArchive::isText).map(layout::find);
          Optional<String> className = place.flatMap(SplitAndClass::className);
          if (className.isPresent()) {
            visitor.visit(
                path, place.orElseThrow().split(), className.get(), () -> zip.open(entry));
          } else {
            others.add(path);
          }
        });
    return others.count() == 0
        ? Optional.empty()
        : Optional.of(ImportNote.FILES_WITHOUT_TEXT.sentence(others.count(), others.first()));
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
