package io.trainyard.data.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.item.Split;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.folder.UnpackedSizeLimit;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.tags.TagSurvey;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the files of an archive in the order of the tables that list them, with their columns.
 * Files that no table lists come last. Not thread-safe.
 */
public final class NewFiles {
  private static final int MAX_NAMED = 3;

  private final UntrustedZipFile zip;
  private final FileKind kind;
  private final ItemSink sink;
  private final Map<ArchivePath, ZipEntry> files = new LinkedHashMap<>();
  private final FolderLayout layout;
  private final List<String> classes;

  /** Adds the items of one file to the sink. */
  @FunctionalInterface
  public interface Answerer {
    /** {@code row} turns the cells of an item's own columns into those of all. */
    void answer(String file, ZipEntry entry, UnaryOperator<List<String>> row) throws IOException;
  }

  /** Takes the classes of the model. */
  public NewFiles(UntrustedZipFile zip, FileKind kind, List<String> classes, ItemSink sink)
      throws IOException {
    this.zip = zip;
    this.kind = kind;
    this.sink = sink;
    this.classes = classes;
    this.layout = new FolderLayout(classes);
    zip.forEach((path, entry) -> {
      if (kind.counts(path)) {
        files.put(path, entry);
      }
    });
  }

  /** Reads files that are one item each, and returns the notes of {@link #byTable}. */
  public static List<String> readListed(
      DatasetFile file,
      FileKind kind,
      Path scratch,
      List<String> classes,
      ItemPreparer preparer,
      ItemSink sink)
      throws IOException {
    if (!UntrustedZipFile.startsLikeOne(file)) {
      return List.of();
    }
    try (UntrustedZipFile zip = UntrustedZipFile.open(file)) {
      UnpackedSizeLimit limit = new UnpackedSizeLimit(file, Files.size(file.path()));
      Answerer whole =
          (name, entry, row) ->
              sink.addIndependent(
                  name,
                  row.apply(List.of(name)),
                  entry.getSize(),
                  () -> preparer.start(item(zip, entry, limit)));
      return new NewFiles(zip, kind, classes, sink).byTable(scratch, List.of("file"), whole);
    }
  }

  public static boolean areIn(DatasetFile file, FileKind kind) throws IOException {
    if (!UntrustedZipFile.startsLikeOne(file)) {
      return false;
    }
    try (UntrustedZipFile zip = UntrustedZipFile.open(file)) {
      // A workbook has parts without an ending, and may have a picture of itself.
      Predicate<ArchivePath> isPreview =
          path -> path.folders().contains("docProps") || path.folders().contains("Thumbnails");
      return zip.count(path -> path.hasEnding() && kind.counts(path) && !isPreview.test(path)) > 0;
    }
  }

  private static Item item(UntrustedZipFile zip, ZipEntry entry, UnpackedSizeLimit limit)
      throws IOException {
    try (InputStream in = zip.open(entry)) {
      return Item.Picture.of(limit.unpack(in, entry.getSize(), false), Invert.AUTO, Fit.AUTO);
    } catch (UnreadablePictureException | ZipException | EOFException e) {
      throw new TrainyardException(
          ErrorCode.INVALID_ITEM, "The file cannot be unpacked: " + e.getMessage() + ".", e);
    }
  }

  /** Predicts all files. The folder of a file is its label if the model has that class. */
  public void byFolders(List<String> own, Answerer answerer) throws IOException {
    if (files.isEmpty()) {
      throw DatasetErrors.invalidFile(kind.none(), zip.file().name());
    }
    files.keySet().forEach(layout::add);
    layout.interpret();
    boolean labelled =
        files.keySet().stream()
            .flatMap(path -> layout.find(path).className().stream())
            .anyMatch(classes::contains);
    sink.begin(
        labelled ? joined(own, List.of("label")) : own,
        labelled ? new ItemSink.LabelColumn("label", own.size(), null) : null);
    for (var file : files.entrySet()) {
      List<String> label =
          labelled ? List.of(layout.find(file.getKey()).className().orElse("")) : List.of();
      answerer.answer(file.getKey().whole(), file.getValue(), cells -> joined(cells, label));
    }
  }

  /**
   * Returns notes about the tables; empty, and adds nothing, unless one lists the files or an
   * unreadable one seems to.
   */
  public List<String> byTable(Path scratch, List<String> own, Answerer answerer)
      throws IOException {
    if (files.isEmpty() || !sink.takesListings()) {
      return List.of();
    }
    FileNames names = new FileNames(files.size());
    files
        .keySet()
        .forEach(path -> names.add(path, SplitAndClass.of(Split.TEST, Optional.empty()), kind));
    try (FileListings tables = FileListings.open(zip, scratch, kind, names, LabelChoice.DETECTED)) {
      // Saved predictions list the files, too.
      List<FileListing> all =
          tables.ofFiles().stream()
              .filter(
                  table -> table.find("prediction") < 0 && !EdgeImpulseLabels.isIndex(table.path()))
              .toList();
      List<String> unread = tables.unread().note().stream().toList();
      if (!all.isEmpty()) {
        return joined(
            List.of(answer(new JoinedListings(all, files.keySet()), own, answerer)), unread);
      }
      if (!tables.unread().mayListFiles()) {
        return List.of();
      }
      byFolders(own, answerer);
      sink.flush();
      return unread;
    }
  }

  /** Returns the note that names the tables. */
  private String answer(JoinedListings rows, List<String> own, Answerer answerer)
      throws IOException {
    int[] kept = IntStream.range(0, own.size()).filter(at -> rows.find(own.get(at)) < 0).toArray();
    UnaryOperator<List<String>> added = cells -> IntStream.of(kept).mapToObj(cells::get).toList();
    sink.begin(joined(rows.columns(), added.apply(own)), labelColumn(rows));
    rows.forEach((name, file, row) -> {
      if (file == null) {
        sink.add(name, joined(row, Collections.nCopies(kept.length, "")), NewFiles::missing);
      } else {
        answerer.answer(
            file.whole(),
            Objects.requireNonNull(files.get(file)),
            cells -> joined(row, added.apply(cells)));
      }
    });
    sink.flush();
    List<String> paths = rows.tables().stream().map(table -> table.path().toString()).toList();
    return ImportNote.ROWS_FROM_TABLE.sentence(Words.some(paths, MAX_NAMED));
  }

  private ItemSink.@Nullable LabelColumn labelColumn(JoinedListings rows) {
    return rows.tables().stream()
        .flatMap(table -> trueClasses(table).stream())
        .findFirst()
        .map(column -> new ItemSink.LabelColumn(column.column(), rows.find(column.column()), null))
        .orElse(null);
  }

  private Optional<TagSurvey> trueClasses(FileListing table) {
    return new LabelColumns(table, LabelChoice.DETECTED)
        .classes(/* needed= */ true)
        .or(() -> table.columns().stream().filter(TagSurvey::hasUsualName).findFirst())
        .filter(column -> column.cells().stream().anyMatch(classes::contains));
  }

  private static PreparedItem missing() {
    throw new TrainyardException(ErrorCode.INVALID_ITEM, "No file has this name.");
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
