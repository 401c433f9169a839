package io.trainyard.data.folder;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.file.PatientFiles;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.archive.ArchiveContent;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;

/** Finds out how an archive tells the splits and classes of its files. Used by one thread. */
final class PlaceDetection {
  private static final int MAX_TABLES = 5;
  private static final int MAX_TABLE_BYTES = PictureUse.MAX_STORED_FILE_BYTES;
  private static final int MAX_NAMES = 10_000;

  private final UntrustedZipFile zip;
  private final FolderLayout layout;
  private final LabelChoice choice;
  private final Set<String> namesWithoutClass = new HashSet<>();
  private final FileNameClasses fileNames;
  private final FileKind kind;
  private final List<ZipEntry> tables = new ArrayList<>();

  private PlaceDetection(
      UntrustedZipFile zip, FileKind kind, FolderLayout layout, LabelChoice choice) {
    this.choice = choice;
    this.zip = zip;
    this.kind = kind;
    this.fileNames = new FileNameClasses(kind);
    this.layout = layout;
  }

  /**
   * Reads the names of all files and, if they do not tell the classes, the tables.
   *
   * @param folder for tables that are unpacked meanwhile
   * @param layout still empty
   */
  static FilePlaces find(
      UntrustedZipFile zip, Path folder, FileKind kind, FolderLayout layout, LabelChoice choice)
      throws IOException {
    PlaceDetection detection = new PlaceDetection(zip, kind, layout, choice);
    detection.readLayout();
    detection.readNames();
    return detection.places(folder);
  }

  private void readLayout() throws IOException {
    long[] items = {0};
    LeftOutFiles others = new LeftOutFiles("file", "files");
    LeftOutFiles archives = new LeftOutFiles("archive", "archives");
    zip.forEach(
        (path, entry) -> {
          if (kind.counts(path)) {
            items[0]++;
            layout.add(path);
          } else {
            others.add(path);
            if (ArchiveContent.isArchive(path.file())) {
              archives.add(path);
            }
          }
        });
    if (items[0] == 0) {
      String name = zip.file().name();
      throw DatasetErrors.invalidFile(
              ArchiveContent.fault(name, others.count(), archives.count(), archives.first())
                  .orElseGet(
                      () ->
                          name
                              + " has no "
                              + kind.several()
                              + ". "
                              + others.words().replace(" left out", "")
                              + " Put "
                              + kind.formats()
                              + " "
                              + kind.several()
                              + " into one folder for each class;"
                              + " unpack archives first."))
          .withReason(withoutItems(others.count(), archives.count()), name);
    }
    layout.interpret();
  }

  private ReasonCode withoutItems(long files, long archives) {
    if (files == 0) {
      return ReasonCode.FILE_EMPTY;
    }
    return files == archives ? ReasonCode.FILE_PACKED : kind.none();
  }

  private void readNames() throws IOException {
    zip.forEach(
        (path, entry) -> {
          if (path.isTable() && !path.file().toLowerCase(Locale.ROOT).contains("submission")) {
            tables.add(entry);
          }
          SplitAndClass place = layout.find(path);
          if (kind.counts(path) && (choice.asksForTable() || place.className().isEmpty())) {
            if (namesWithoutClass.size() < MAX_NAMES) {
              namesWithoutClass.add(kind.stem(path.file()));
            }
            if (place.split() == DestinationSplit.TRAINING) {
              fileNames.add(path);
            }
          }
        });
  }

  private FilePlaces places(Path folder) throws IOException {
    if (namesWithoutClass.isEmpty()) {
      return new FilePlaces(layout, ClassSource.NONE, layout.note().stream().toList(), choice);
    }
    for (ZipEntry entry : tables.subList(0, Math.min(MAX_TABLES, tables.size()))) {
      Optional<LabelTable> table = readTable(entry, folder);
      if (table.isPresent() && (table.get().numberName().isEmpty() || needsTable())) {
        ArchivePath path = ArchivePath.parse(entry.getName());
        return new FilePlaces(layout, table.get(), table.get().notes(path), choice);
      }
    }
    if (choice.kind() == LabelKind.TAGS) {
      throw DatasetErrors.invalidOption("predict", ReasonCode.TAGS_NEED_TABLE, zip.file().name());
    }
    if (layout.hasClasses()) {
      return new FilePlaces(layout, ClassSource.NONE, layout.note().stream().toList(), choice);
    }
    if (fileNames.areClasses()) {
      String note = kind.classesFromNames().sentence();
      return new FilePlaces(layout, fileNames, List.of(note), choice);
    }
    throw DatasetErrors.invalidFile(
            "No classes were found for the "
                + kind.several()
                + " in "
                + zip.file().name()
                + ": put them into one folder for each class, such as cat/1."
                + kind.ending()
                + " and dog/1."
                + kind.ending()
                + ". At"
                + " least two classes are needed."
                + (tables.isEmpty()
                    ? ""
                    : " To learn a column of the table beside them, name it with the option label (--label)."))
        .withReason(kind.withoutClasses(), zip.file().name());
  }

  /** A table of sizes, dates or keywords may lie beside files that have classes. */
  private boolean needsTable() {
    return choice.asksForTable() || !(layout.hasClasses() || fileNames.areClasses());
  }

  private Optional<LabelTable> readTable(ZipEntry entry, Path folder) throws IOException {
    Path copy = Files.createTempFile(folder, "labels-", ".staged");
    try (InputStream in = zip.open(entry)) {
      Files.write(copy, in.readNBytes(MAX_TABLE_BYTES));
      String name = ArchivePath.parse(entry.getName()).file();
      return LabelTable.read(
          new DatasetFile(copy, name), folder, namesWithoutClass, kind, choice, needsTable());
    } finally {
      PatientFiles.delete(copy);
    }
  }
}
