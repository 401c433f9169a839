package io.trainyard.data.table;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.table.column.IdName;
import io.trainyard.data.table.leak.RepeatedIds;
import io.trainyard.data.tags.FlagColumns;
import io.trainyard.data.tags.TagCells;
import io.trainyard.data.tags.TagSurvey;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.io.IOUtils;

/**
 * A table with all tags of an item in one cell. Tables with a column or a row for each tag are
 * written again in that form. Closing deletes what was written. Not thread-safe.
 */
final class TagTable implements Closeable {
  /** The column that gets the tags of flags. */
  private static final String ADDED = "tags";

  private final List<TagSurvey> columns;
  private final Map<String, ColumnUse> uses;
  private final Path folder;
  private final TagLabel label;
  private final boolean joinsRows;
  private final List<ProfiledTable> written = new ArrayList<>();

  /** These columns stay in the table, so that the others keep their numbers. */
  private final Set<String> leftOut = new TreeSet<>();

  private final List<DataWarning> notes = new ArrayList<>();

  /** Throws INVALID_DATASET unless it is clear where the tags are. */
  TagTable(ProfiledTable table, UploadOptions options, Path folder) {
    this.columns = TagColumn.find(table, options, ADDED);
    this.uses = options.columnUses();
    this.folder = folder;
    String added = table.layout().find(List.of(ADDED))[0] < 0 ? ADDED : "all " + ADDED + " joined";
    TagSurvey first = columns.get(0);
    this.label = columns.size() > 1 ? new TagLabel(added, TagLabel.JOINER) : first.label();
    this.joinsRows = columns.size() == 1 && table.layout().header() && !first.hasLists();
    (columns.size() > 1 ? Optional.of(FlagColumns.note(columns)) : first.note())
        .ifPresent(notes::add);
  }

  TagLabel label() {
    return label;
  }

  List<DataWarning> notes() {
    return notes;
  }

  /** Names the label, and leaves out the columns that give it away. Call {@link #plain} first. */
  UploadOptions applyTo(UploadOptions options) {
    Map<String, String> fields = options.fields();
    fields.put("label", label.column());
    if (!leftOut.isEmpty()) {
      Map<String, ColumnUse> all = new TreeMap<>(uses);
      leftOut.forEach(column -> all.put(column, ColumnUse.LEFT_OUT));
      fields.put("columnUses", Json.text(all));
    }
    return UploadOptions.of(fields);
  }

  /** Returns the training or test table with all tags of an item in one cell. */
  ProfiledTable plain(ProfiledTable given) throws IOException {
    ProfiledTable table =
        given.withUnlabelledRows(
            Math.max(
                columns.size(),
                (int)
                    given.header().stream()
                        .filter(name -> isAbout(name, columns.get(0).column()))
                        .count()));
    List<String> names = table.layout().names();
    int column = table.layout().find(List.of(columns.get(0).column()))[0];
    if (column >= 0 && columns.size() > 1) {
      columns.forEach(flag -> leftOut.add(flag.column()));
      Function<List<String>, String> tags = FlagColumns.reader(columns, names);
      return rewritten(
          table,
          with(table.header(), names.size(), label.column()),
          row -> with(row, names.size(), tags.apply(row)));
    }
    return column >= 0 && joinsRows ? withRowsJoined(table, column) : table;
  }

  /** A database gives a row for each tag, whose other cells are those of the item. */
  private ProfiledTable withRowsJoined(ProfiledTable table, int column) throws IOException {
    ToLongFunction<List<String>> item = itemOf(table, column, hasRowIds(table, column));
    Map<Long, String> tags = new HashMap<>();
    boolean[] several = {false};
    table.forEach(row -> {
      String own =
          String.join(TagLabel.JOINER, TagCells.parse(row.get(column), label.separator())).intern();
      String all = tags.merge(item.applyAsLong(row), own, TagCells::union);
      several[0] |= !all.equals(own);
    });
    if (!several[0]) {
      return table;
    }
    table.header().stream()
        .filter(name ->
            !name.isEmpty() && !name.equals(label.column()) && isAbout(name, label.column()))
        .forEach(leftOut::add);
    notes.add(
        DataWarning.of(
            ImportNote.TAGS_IN_ROWS,
            Map.of("tagSeparator", TagLabel.JOINER),
            Words.printable(label.column()),
            table.profiles().get(column).cells(),
            tags.size()));
    return rewritten(
        table,
        table.header(),
        row ->
            Optional.ofNullable(tags.remove(item.applyAsLong(row)))
                .map(all -> with(row, column, all))
                .orElse(List.of()));
  }

  /** Whether the column id numbers the rows, and one such as post_id decides all other cells. */
  private boolean hasRowIds(ProfiledTable table, int column) throws IOException {
    List<String> names = table.header();
    OptionalInt owner =
        IntStream.range(0, names.size())
            .filter(at ->
                !isRowId(names.get(at))
                    && !isAbout(names.get(at), names.get(column))
                    && IdName.of(names.get(at)) != IdName.OTHER)
            .findFirst();
    if (owner.isEmpty() || names.stream().noneMatch(TagTable::isRowId)) {
      return false;
    }
    ToLongFunction<List<String>> item = itemOf(table, column, true);
    Map<Long, Long> items = new HashMap<>();
    boolean[] decides = {true};
    table.forEach(row -> {
      long own = item.applyAsLong(row);
      decides[0] &=
          items.computeIfAbsent(RepeatedIds.key(row.get(owner.getAsInt())), first -> own) == own;
    });
    return decides[0];
  }

  private static boolean isRowId(String name) {
    return name.equalsIgnoreCase("id");
  }

  /** A hash of a row without its tag, the id of that tag, and a counter of the rows. */
  private ToLongFunction<List<String>> itemOf(ProfiledTable table, int column, boolean rowIds) {
    List<String> names = table.header();
    int[] own =
        IntStream.range(0, names.size())
            .filter(at ->
                !isAbout(names.get(at), names.get(column)) && !(rowIds && isRowId(names.get(at))))
            .filter(at -> uses.get(names.get(at)) != ColumnUse.LEFT_OUT)
            .toArray();
    return row ->
        IntStream.of(own).mapToLong(at -> RepeatedIds.key(row.get(at))).reduce(0, SeedMixer::mix);
  }

  /** Whether a column is that of the tags, has their ids, or has no name and so counts the rows. */
  private static boolean isAbout(String name, String tags) {
    String stem = Pattern.quote(tags.replaceFirst("(?i)[ _]?name$|s$", ""));
    return name.equals(tags) || name.matches("(?i)|" + stem + "[ _]?id");
  }

  /** An empty row is left out. */
  private ProfiledTable rewritten(
      ProfiledTable table, List<String> names, UnaryOperator<List<String>> change)
      throws IOException {
    ProfiledTable other =
        table.rewritten(
            folder,
            out -> {
              out.add(names);
              table.forEach(row -> {
                List<String> changed = change.apply(row);
                if (!changed.isEmpty()) {
                  out.add(changed);
                }
              });
            });
    written.add(other);
    return other.withUnlabelledRows(names.size());
  }

  private static List<String> with(List<String> row, int column, String cell) {
    return IntStream.range(0, Math.max(row.size(), column + 1))
        .mapToObj(at -> at == column ? cell : row.get(at))
        .toList();
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(written.toArray(Closeable[]::new));
  }
}
