package io.trainyard.data.folder;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.SplitName;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Answers the files of an archive in the order of a table that lists them, with its columns. Files
 * that no table lists come last. Not thread-safe.
 */
public final class NewFiles {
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
    zip.forEach(
        (path, entry) -> {
          if (kind.counts(path)) {
            files.put(path, entry);
          }
        });
  }

  /**
   * For models that take each file as one item. Empty, and adds nothing, unless a table lists them.
   */
  public static Optional<String> readListed(
      DatasetFile file,
      FileKind kind,
      Path scratch,
      List<String> classes,
      ItemPreparer preparer,
      ItemSink sink)
      throws IOException {
    if (!UntrustedZipFile.startsLikeOne(file)) {
      return Optional.empty();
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

  private static Item item(UntrustedZipFile zip, ZipEntry entry, UnpackedSizeLimit limit)
      throws IOException {
    try (InputStream in = zip.open(entry)) {
      return new Item.Picture(limit.unpack(in, entry.getSize(), false), Invert.AUTO, Fit.AUTO);
    } catch (UnreadablePictureException | ZipException | EOFException e) {
      throw new TrainyardException(
          ErrorCode.INVALID_ITEM, "The file cannot be unpacked: " + e.getMessage() + ".", e);
    }
  }

  /** Answers all files, each with the class of its folder if the model has that class. */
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
        labelled ? new ItemSink.LabelColumn("label", own.size()) : null);
    for (var file : files.entrySet()) {
      List<String> label =
          labelled ? List.of(layout.find(file.getKey()).className().orElse("")) : List.of();
      answerer.answer(file.getKey().whole(), file.getValue(), cells -> joined(cells, label));
    }
  }

  /** Returns a note about the table; empty, and adds nothing, unless one lists the files. */
  public Optional<String> byTable(Path scratch, List<String> own, Answerer answerer)
      throws IOException {
    if (files.isEmpty() || !sink.takesListings()) {
      return Optional.empty();
    }
    FileNames names = new FileNames(files.size());
    files
        .keySet()
        .forEach(path -> names.add(path, new SplitAndClass(Split.TEST, Optional.empty()), kind));
    try (FileListings tables = FileListings.open(zip, scratch, kind, names, LabelChoice.DETECTED)) {
      // Saved answers list the files, too.
      List<FileListing> all =
          tables.ofFiles().stream()
              .filter(one -> one.find("prediction") < 0 && !EdgeImpulseLabels.isIndex(one.path()))
              .toList();
      Optional<FileListing> chosen =
          all.stream()
              .min(Comparator.comparing(one -> !one.split().equals(Optional.of(Split.TEST))));
      if (chosen.isPresent()) {
        answer(chosen.get(), all, own, answerer);
      }
      return chosen.map(table -> ImportNote.ROWS_FROM_TABLE.sentence(table.path().toString()));
    }
  }

  private void answer(FileListing table, List<FileListing> all, List<String> own, Answerer answerer)
      throws IOException {
    int[] kept = IntStream.range(0, own.size()).filter(at -> table.find(own.get(at)) < 0).toArray();
    UnaryOperator<List<String>> added = cells -> IntStream.of(kept).mapToObj(cells::get).toList();
    sink.begin(joined(table.rows().columns(), added.apply(own)), labelColumn(table));
    Map<String, ArchivePath> named = named(table);
    Set<ArchivePath> unlisted = new LinkedHashSet<>(files.keySet());
    table
        .rows()
        .forEach(
            row -> {
              ArchivePath file = named.get(table.nameIn(row));
              if (file == null) {
                sink.add(
                    table.written(row),
                    joined(row, Collections.nCopies(kept.length, "")),
                    NewFiles::missing);
              } else {
                answerer.answer(
                    file.whole(),
                    Objects.requireNonNull(files.get(file)),
                    cells -> joined(row, added.apply(cells)));
              }
            });
    for (FileListing other :
        all.stream().filter(one -> one.equals(table) || isTrainingBeside(one, table)).toList()) {
      Map<String, ArchivePath> its = named(other);
      other.rows().forEach(row -> unlisted.remove(its.get(other.nameIn(row))));
    }
    for (ArchivePath file : unlisted) {
      answerer.answer(
          file.whole(),
          Objects.requireNonNull(files.get(file)),
          cells -> joined(table.rowOf(file), added.apply(cells)));
    }
    sink.flush();
  }

  /** The folder of a competition also has the files to learn from, which nobody asks about. */
  private static boolean isTrainingBeside(FileListing other, FileListing asked) {
    return asked.split().equals(Optional.of(Split.TEST))
        && other.split().filter(split -> split != Split.TEST).isPresent();
  }

  /** Of train/1.jpg and test/1.jpg, test.csv means the second. */
  private Map<String, ArchivePath> named(FileListing table) {
    Map<String, ArchivePath> named = new HashMap<>();
    for (ArchivePath file : files.keySet()) {
      int nearness = table.reach().nearness(file.folders());
      boolean ofSplit =
          table.split().isPresent()
              && file.folders().stream().map(SplitName::of).anyMatch(table.split()::equals);
      table.namesOf(file).stream()
          .filter(name -> table.reach().means(name, nearness))
          .forEach(name -> named.merge(name, file, (first, later) -> ofSplit ? later : first));
    }
    return named;
  }

  private ItemSink.@Nullable LabelColumn labelColumn(FileListing table) {
    return new LabelColumns(table, LabelChoice.DETECTED)
        .classes(/* needed= */ true)
        .or(() -> table.columns().stream().filter(TagSurvey::hasUsualName).findFirst())
        .filter(column -> column.cells().stream().anyMatch(classes::contains))
        .map(column -> new ItemSink.LabelColumn(column.column(), table.find(column.column())))
        .orElse(null);
  }

  private static PreparedItem missing() {
    throw new TrainyardException(ErrorCode.INVALID_ITEM, "No file has this name.");
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
