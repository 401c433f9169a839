package io.trainyard.data.table.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.NamingNotes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.commons.io.function.IOBiConsumer;
import org.apache.commons.io.function.IOSupplier;
import org.apache.parquet.format.RowGroup;
import org.jspecify.annotations.Nullable;

/**
 * A table of one or more Parquet files, whose columns are matched by name. The files are read
 * twice, because any of them may add a column. Not thread-safe.
 */
public final class ParquetTable {
  private static final int NAMED = 10;

  /**
   * One of the files.
   *
   * @param partition the cells that its folders give to all its rows, by column
   * @param source provides the file until the next one is asked for
   */
  public record Part(String name, Map<String, String> partition, IOSupplier<Path> source) {}

  /** Several columns of a file can have the same title, so they are counted. */
  private record Key(String title, int twin) {}

  private final String name;
  private final Set<String> labelLists;
  private final Path folder;
  private final @Nullable ParquetPictures pictures;
  private final Map<Key, Integer> partsWithColumn = new LinkedHashMap<>();
  private final Set<String> unread = new LinkedHashSet<>();
  private final List<Part> filled = new ArrayList<>();
  private final List<String> emptyFiles = new ArrayList<>();
  private Set<Key> firstColumns = Set.of();
  private long headerLength;
  private double rows;

  private ParquetTable(DatasetFile file, Path folder, @Nullable ParquetPictures pictures) {
    this.pictures = pictures;
    this.name = file.name();
    this.labelLists = file.labelLists();
    this.folder = folder;
  }

  /**
   * Finds the columns.
   *
   * @param folder for temporary files
   * @param pictures takes the files of its column; null to leave pictures out
   */
  public static ParquetTable of(
      DatasetFile file, List<Part> parts, Path folder, @Nullable ParquetPictures pictures)
      throws IOException {
    String name = file.name();
    ParquetTable table = new ParquetTable(file, folder, pictures);
    table.forEach(parts, table::addColumns);
    if (table.filled.isEmpty()) {
      throw DatasetErrors.invalidFile(name + " has no rows.").withReason(ReasonCode.NO_ROWS, name);
    }
    table
        .partsWithColumn
        .keySet()
        .removeIf(key -> table.unread.contains(key.title()) && !table.hasPictures(key));
    if (table.partsWithColumn.isEmpty()) {
      throw DatasetErrors.invalidFile(
              name + " has only lists, maps or binary data: save it with a column for each value.")
          .withReason(ReasonCode.NO_INPUTS);
    }
    return table;
  }

  private void addColumns(Part part, ParquetFile file) throws IOException {
    if (file.groups().isEmpty()) {
      return;
    }
    Map<Key, Integer> own = positions(file);
    checkRelated(part, own.keySet());
    for (Map.Entry<Key, Integer> column : own.entrySet()) {
      String title = column.getKey().title();
      // The keys and values of a map, and the fields in a list, share their title.
      boolean list =
          labelLists.contains(title.toLowerCase(Locale.ROOT))
              && !own.containsKey(new Key(title, 1));
      if (!hasPictures(column.getKey()) && !file.isReadable(column.getValue(), list)) {
        unread.add(title);
      }
    }
    Set<Key> keys = new LinkedHashSet<>(own.keySet());
    part.partition().keySet().forEach(title -> keys.add(new Key(title, 0)));
    for (Key key : keys) {
      headerLength += partsWithColumn.merge(key, 1, Integer::sum) == 1 ? key.title().length() : 0;
    }
    filled.add(part);
    rows += file.rows();
    TableLimits.checkColumns(name, partsWithColumn.size());
    TableLimits.checkRow(name, headerLength);
    TableLimits.checkBytes(name, (long) (rows * partsWithColumn.size()));
  }

  private boolean hasPictures(Key key) {
    return pictures != null && key.equals(new Key(pictures.column(), 0));
  }

  /** Files such as customers and orders share few columns; parts gain or lose some at most. */
  private void checkRelated(Part part, Set<Key> columns) {
    if (columns.contains(new Key("_hoodie_commit_time", 0)) && !filled.isEmpty()) {
      throw versioned(name, "Hudi");
    }
    long shared = columns.stream().filter(firstColumns::contains).count();
    if (filled.isEmpty()) {
      firstColumns = columns;
    } else if (!Shares.isMost(shared, Math.min(columns.size(), firstColumns.size()))) {
      throw DatasetErrors.invalidFile(
              "%s and %s have different columns, so they are no parts of one table. Choose one of them."
                  .formatted(filled.get(0).name(), part.name()))
          .withReason(ReasonCode.SEVERAL_TABLES, name);
    }
  }

  /** The error for formats such as Delta Lake, whose log decides which files are current. */
  public static TrainyardException versioned(String name, String format) {
    return DatasetErrors.invalidFile(ReasonCode.VERSIONED_TABLE, name, format);
  }

  public List<String> unreadColumns() {
    return List.copyOf(unread);
  }

  /** Writes the table as text with a header, and returns what people should know about it. */
  public List<String> writeTo(Path text) throws IOException {
    if (pictures != null) {
      pictures.writtenAt(
          List.copyOf(partsWithColumn.keySet()).indexOf(new Key(pictures.column(), 0)));
    }
    try (CommaTextWriter out = new CommaTextWriter(name, text)) {
      out.row(partsWithColumn.keySet().stream().map(Key::title).toList());
      forEach(filled, (part, file) -> write(part, file, out));
    }
    List<String> incomplete =
        partsWithColumn.entrySet().stream()
            .filter(column -> column.getValue() < filled.size())
            .map(column -> column.getKey().title())
            .filter(title -> !title.isEmpty())
            .toList();
    List<String> notes = new ArrayList<>(note(ImportNote.COLUMNS_UNREAD, unread));
    notes.addAll(note(ImportNote.COLUMNS_OF_SOME_PARTS, incomplete));
    notes.addAll(note(ImportNote.EMPTY_PARTS, emptyFiles));
    return notes;
  }

  private static List<String> note(ImportNote note, Collection<String> about) {
    List<String> names = about.stream().map(Words::printable).toList();
    return NamingNotes.of(note, names, NAMED).stream().toList();
  }

  private void write(Part part, ParquetFile file, CommaTextWriter out) throws IOException {
    Map<Key, Integer> own = positions(file);
    // The labels of a table stay numbers, because its models have always predicted those.
    JsonNode features = pictures == null ? MissingNode.getInstance() : file.features();
    for (RowGroup group : file.groups()) {
      try (TransposedCells cells = new TransposedCells(name, folder)) {
        for (Key key : partsWithColumn.keySet()) {
          cells.startColumn();
          Integer position = own.get(key);
          if (position == null) {
            cells.repeat(part.partition().getOrDefault(key.title(), ""), group.getNum_rows());
          } else if (pictures != null && hasPictures(key)) {
            file.copyPictures(position, group, cells, pictures);
          } else {
            file.copy(position, group, cells, features.path(key.title()).path("names"));
          }
        }
        cells.writeRows(group.getNum_rows(), out);
      }
    }
  }

  private static Map<Key, Integer> positions(ParquetFile file) {
    Map<String, Integer> counts = new HashMap<>();
    Map<Key, Integer> positions = new LinkedHashMap<>();
    for (ParquetColumn column : file.columns()) {
      int twin = counts.merge(column.title(), 1, Integer::sum) - 1;
      positions.put(new Key(column.title(), twin), positions.size());
    }
    return positions;
  }

  private void forEach(List<Part> parts, IOBiConsumer<Part, ParquetFile> visitor)
      throws IOException {
    forEach(name, folder, parts, emptyFiles::add, visitor);
  }

  static void forEach(
      String name,
      Path folder,
      List<Part> parts,
      Consumer<String> empty,
      IOBiConsumer<Part, ParquetFile> visitor)
      throws IOException {
    PageBuffers buffers = new PageBuffers(name, folder, TableLimits.MAX_UNPACKED_BYTES);
    for (Part part : parts) {
      try (FileChannel file = FileChannel.open(part.source().get())) {
        if (file.size() == 0) {
          // Hive leaves such files for tasks without rows, but so does a copy that broke off.
          empty.accept(part.name());
        } else {
          visitor.accept(part, new ParquetFile(part.name(), file, buffers));
        }
      } catch (TrainyardException e) {
        throw e;
      } catch (RuntimeException e) {
        // The library reports damage with exceptions of many kinds.
        throw DatasetErrors.damagedFile(part.name(), e);
      }
    }
  }
}
