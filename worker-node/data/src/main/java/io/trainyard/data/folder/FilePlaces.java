package io.trainyard.data.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.DataKinds;
import io.trainyard.data.archive.ArchiveContent;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.LeftOutFiles;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.DatasetErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the split, label and group of each file of an archive: by its folders, or else by the
 * tables beside it, or its name. Not thread-safe.
 */
final class FilePlaces {
  private final UntrustedZipFile zip;
  private final FileKind kind;
  private final FolderLayout layout;
  private final LabelChoice choice;
  private final List<FileNameClasses> forms;
  private final @Nullable LabelTable table;
  private final @Nullable FileNameClasses names;
  private final ListedGroups groups;
  private final List<String> doubts = new ArrayList<>();
  private boolean lackClasses;

  /**
   * Reads the names of all files, and the tables.
   *
   * @param folder for tables that are unpacked meanwhile
   * @param layout still empty
   * @param test whether the archive has the test files
   */
  FilePlaces(
      UntrustedZipFile zip,
      Path folder,
      FileKind kind,
      FolderLayout layout,
      LabelChoice choice,
      boolean test)
      throws IOException {
    this.zip = zip;
    this.kind = kind;
    this.layout = layout;
    this.choice = choice;
    this.forms =
        Stream.of(FileNameClasses.NUMBERED, FileNameClasses.DOTTED, FileNameClasses.LEADING)
            .map(form -> new FileNameClasses(kind, form))
            .toList();
    FileNames files = readNames();
    try (FileListings tables = FileListings.open(zip, folder, kind, files, choice)) {
      if (!test) {
        tables.require(choice.column());
        tables.require(UploadOptions.NO_GROUP.equals(choice.group()) ? null : choice.group());
      }
      boolean needed = choice.asksForTable() || !(layout.hasClasses() || forms.get(0).areClasses());
      table =
          lackClasses
              ? LabelTable.read(tables.ofFiles(), kind, choice, files, needed).orElse(null)
              : null;
      names =
          table == null && !layout.hasClasses()
              ? forms.stream().filter(FileNameClasses::areClasses).findFirst().orElse(null)
              : null;
      check(tables, files);
      if (names != null && !test && choice.kind() == null && kind.mayHaveBoxes()) {
        preferBoxes(tables.regions(), folder);
      }
      groups =
          ListedGroups.of(
              tables.ofFiles(), table, name -> classOf(name, files), files, choice.group(), test);
    }
  }

  /** Refuses files without labels, and notes what else may have been meant as their labels. */
  private void check(FileListings tables, FileNames files) throws IOException {
    boolean none =
        table == null
            && (choice.kind() == LabelKind.TAGS || !(layout.hasClasses() || names != null));
    Optional<ArchivePath> regions = tables.regions();
    UnreadTables unread = tables.unread();
    // Bounding-box formats such as YOLO use .txt files that are not tables.
    if ((none && (regions.isEmpty() || !unread.areAllTxt()))
        || (table != null && unread.mayListFiles() && labelsFew(table))) {
      unread.refuseAny();
    }
    if (regions.isPresent()
        && (none || (table == null && BoxFiles.areFormatFolders(files.folderClasses())))) {
      throw kind.refuseRegions(regions.get());
    } else if (none) {
      throw withoutLabels(tables.all(), files);
    }
    unread.note().ifPresent(doubts::add);
    regions
        .filter(any -> kind.mayHaveBoxes())
        .map(file -> ImportNote.BOXES_OFFERED.sentence(file.toString()))
        .ifPresent(doubts::add);
    tables.ofFiles().stream().flatMap(table -> offer(table).stream()).limit(1).forEach(doubts::add);
  }

  private void preferBoxes(Optional<ArchivePath> regions, Path folder) throws IOException {
    if (regions.isPresent() && DataKinds.BOXES.outweighNames(zip, folder)) {
      throw kind.refuseRegions(regions.get());
    }
  }

  /** Returns whether most files outside the test split lack a label. */
  private boolean labelsFew(LabelTable labels) {
    Predicate<ArchivePath> needsLabel =
        path -> kind.counts(path) && layout.find(path).split() != Split.TEST;
    Predicate<ArchivePath> lacksLabel =
        path -> labels.place(path, layout.find(path)).className().isEmpty();
    return Shares.isMost(zip.count(needsLabel.and(lacksLabel)), zip.count(needsLabel));
  }

  /**
   * Notes a class folder whose own table has several classes: it may stand for a day or a place.
   */
  private Optional<String> offer(FileListing listing) {
    return layout
        .find(listing.path())
        .className()
        .filter(any -> table == null)
        .flatMap(any -> new LabelColumns(listing, choice).classes(/* needed= */ false))
        .filter(column -> column.cells().size() < listing.size())
        .map(column ->
            ImportNote.FOLDERS_NOT_TABLE.sentence(
                listing.path().toString(), Words.printable(column.column())));
  }

  /** Takes the name by which a table lists the file. */
  private Optional<String> classOf(String name, FileNames files) {
    String file = name.substring(name.lastIndexOf('/') + 1) + "." + kind.ending();
    return names == null
        ? files.find(name).flatMap(SplitAndClass::className)
        : names.classOf(new ArchivePath(List.of(), file));
  }

  private FileNames readNames() throws IOException {
    FileNames files = new FileNames(readLayout());
    zip.forEach((path, entry) -> {
      SplitAndClass place = layout.find(path);
      if (kind.counts(path)) {
        files.add(path, place, kind);
        boolean open = choice.asksForTable() || place.className().isEmpty();
        lackClasses |= open;
        if (open && place.split() == Split.TRAINING) {
          forms.forEach(form -> form.add(path));
        }
      }
    });
    return files;
  }

  private long readLayout() throws IOException {
    long[] items = {0};
    LeftOutFiles others = new LeftOutFiles();
    LeftOutFiles archives = new LeftOutFiles();
    LeftOutFiles documents = new LeftOutFiles();
    zip.forEach((path, entry) -> {
      if (kind.counts(path)) {
        items[0]++;
        layout.add(path);
      } else {
        others.add(path);
        if (ArchiveContent.isArchive(path.file())) {
          archives.add(path);
        } else if (EdgeImpulseLabels.isDocument(path)) {
          documents.add(path);
        }
      }
    });
    if (items[0] == 0) {
      throw documents.count() > 0
          ? DatasetErrors.invalidFile(ReasonCode.SAMPLES_ARE_DOCUMENTS, documents.first())
          : withoutItems(others, archives);
    }
    layout.interpret();
    return items[0];
  }

  private TrainyardException withoutItems(LeftOutFiles others, LeftOutFiles archives) {
    String name = zip.file().name();
    String none =
        "%s has no %s. %s Put %s %2$s into one folder for each class; unpack archives first."
            .formatted(name, kind.several(), others.words("file", "files"), kind.formats());
    ReasonCode reason = others.count() == archives.count() ? ReasonCode.FILE_PACKED : kind.none();
    return DatasetErrors.invalidFile(
            ArchiveContent.fault(name, others.count(), archives.count(), archives.first())
                .orElse(none))
        .withReason(others.count() == 0 ? ReasonCode.FILE_EMPTY : reason, name);
  }

  private TrainyardException withoutLabels(List<FileListing> tables, FileNames files) {
    String name = zip.file().name();
    String asked = choice.column();
    Optional<CodedReason> mismatch =
        tables.stream()
            .flatMap(
                table -> table.mismatch(files, asked != null && table.find(asked) >= 0).stream())
            .findFirst();
    if (mismatch.isPresent() && tables.stream().noneMatch(FileListing::listsFiles)) {
      return TrainyardException.of(ErrorCode.INVALID_DATASET, mismatch.get());
    }
    if (choice.kind() == LabelKind.TAGS) {
      return DatasetErrors.invalidOption("predict", ReasonCode.TAGS_NEED_TABLE, name);
    }
    String hint =
        tables.isEmpty()
            ? " Or put a CSV table with their names and labels beside them; JSON documents are not read."
            : " To learn a column of the table beside them, name it with the option label (--label).";
    return DatasetErrors.invalidFile(
            CodedReason.of(kind.withoutClasses(), name).sentence()
                + " At least two classes are needed."
                + hint)
        .withReason(kind.withoutClasses(), name);
  }

  SplitAndClass find(ArchivePath file) {
    SplitAndClass byFolder = layout.find(file);
    SplitAndClass place =
        table != null
            ? table.place(file, byFolder)
            : names != null ? SplitAndClass.of(byFolder.split(), names.classOf(file)) : byFolder;
    return new SplitAndClass(place.split(), place.className(), groups.of(file, byFolder.split()));
  }

  /**
   * Says where the labels come from, if not from the folders, and which tables and boxes were not
   * used.
   */
  List<String> notes() {
    List<String> source =
        table != null
            ? table.notes()
            : names != null
                ? List.of(kind.classesFromNames().sentence())
                : deeperFolders().stream().toList();
    return Stream.concat(source.stream(), doubts.stream()).toList();
  }

  Optional<String> deeperFolders() {
    return Optional.ofNullable(kind.deeperFolders()).flatMap(layout::note);
  }

  /** Returns warnings about what was guessed, with the options that decide otherwise. */
  List<DataWarning> guesses() {
    return Stream.of(
            table == null ? Optional.<DataWarning>empty() : table.guess(), groups.warning())
        .flatMap(Optional::stream)
        .toList();
  }

  /** What the label is called if it is a number. */
  Optional<String> numberName() {
    return table != null
        ? table.numberName()
        : Optional.of("number").filter(name -> choice.kind() == LabelKind.NUMBER);
  }

  Optional<TagLabel> tagLabel() {
    return table != null ? table.tagLabel() : Optional.empty();
  }

  @Nullable String groupColumn() {
    return groups.column();
  }

  boolean hasClassFolders() {
    return layout.hasClasses();
  }

  /** Whether a file is used although it is no item: it may be a table with labels or groups. */
  boolean isUsed(ArchivePath file) {
    return kind.isTable(file) && (table != null || groups.column() != null);
  }
}
