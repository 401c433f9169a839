package io.trainyard.data.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.tags.FlagColumns;
import io.trainyard.data.tags.StagedTags;
import io.trainyard.data.tags.TagCells;
import io.trainyard.data.tags.TagSurvey;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The classes, numbers or tags that the tables beside files list. */
final class LabelTable {
  /** Flags are classes if at least this share of the files has one, and none has two. */
  private static final double MAJORITY = 0.9;

  /** Fewer files can have one label by chance. */
  private static final int MIN_PLACEHOLDERS = 10;

  private static final int MAX_NAMED = 8;

  private final ListedValues<String> labels;
  private final FileListing first;
  private final LabelChoice choice;
  private final List<TagSurvey> columns;
  private final boolean flags;
  private final boolean numbers;
  private Optional<TagLabel> tags;
  private boolean mixedObjects;
  private Optional<String> listedTwice = Optional.empty();

  private LabelTable(
      FileListing first, List<TagSurvey> columns, LabelChoice choice, FileNames files) {
    this.labels = new ListedValues<>(files);
    this.first = first;
    this.choice = choice;
    this.columns = columns;
    this.flags = columns.size() > 1;
    this.numbers = !flags && first.rows().numberLabel(column().column(), choice.kind()).isPresent();
    this.tags =
        flags
            ? Optional.of(new TagLabel("tags", TagLabel.JOINER))
            : Optional.of(column())
                .filter(any -> choice.kind() == LabelKind.TAGS)
                .map(TagSurvey::label);
  }

  /**
   * Reads the first table that has labels, and all others with the same columns.
   *
   * @param needed whether nothing else gives the files their labels
   * @throws TrainyardException INVALID_DATASET if tables list the files, but the choice fits none
   */
  static Optional<LabelTable> read(
      List<FileListing> tables, FileKind kind, LabelChoice choice, FileNames files, boolean needed)
      throws IOException {
    for (FileListing table : tables) {
      List<TagSurvey> columns = new LabelColumns(table, choice).find(needed);
      if (columns.stream().anyMatch(BoxColumns::hasRegions)) {
        throw kind.refuseRegions(table.path());
      }
      LabelTable read = columns.isEmpty() ? null : new LabelTable(table, columns, choice, files);
      // A table of sizes, dates or keywords may lie beside files that have classes.
      if (read != null && (needed || !read.numbers)) {
        read.addAll(tables, files);
        return read.mixedObjects
            ? readWithoutBoxes(tables, kind, choice, files, needed)
            : Optional.of(read);
      }
    }
    if (choice.column() != null && !tables.isEmpty()) {
      throw new LabelColumns(tables.get(0), choice).unknown(kind);
    }
    return Optional.empty();
  }

  /** A picture with objects of several classes has no class, unless another table gives it one. */
  private static Optional<LabelTable> readWithoutBoxes(
      List<FileListing> tables, FileKind kind, LabelChoice choice, FileNames files, boolean needed)
      throws IOException {
    List<FileListing> others =
        tables.stream()
            .filter(table ->
                !table.hasBoxes() && (choice.column() == null || table.find(choice.column()) >= 0))
            .toList();
    Optional<LabelTable> read = read(others, kind, choice, files, needed);
    if (read.isEmpty() && (needed || files.folderClasses().findAny().isEmpty())) {
      throw kind.refuseRegions(
          tables.stream().filter(FileListing::hasBoxes).findFirst().orElseThrow().path());
    }
    return read;
  }

  private TagSurvey column() {
    return columns.get(0);
  }

  private void addAll(List<FileListing> tables, FileNames files) throws IOException {
    for (FileListing table : tables) {
      // A table that was added to an export of Edge Impulse corrects the labels of its index.
      boolean replaced =
          EdgeImpulseLabels.isIndex(table.path()) && !EdgeImpulseLabels.isIndex(first.path());
      if (table == first || (!replaced && hasLabels(table) && !hasPlaceholders(table))) {
        add(table);
      }
    }
    long all = labels.values().count();
    boolean oneEach =
        labels.values().noneMatch(label -> label.contains(TagLabel.JOINER))
            && labels.values().filter(label -> !label.isEmpty()).count() >= MAJORITY * all;
    if (flags && (choice.kind() == null ? oneEach : choice.kind() != LabelKind.TAGS)) {
      tags = Optional.empty();
    }
    // A named column may have few enough classes among the files that are really there.
    if ((choice.column() == null || all <= files.files())
        && mayHaveTags()
        && column().cells().size() > ClassNumbering.MAX_CLASSES) {
      throw column().refusal();
    }
  }

  /** A split need not have a column for a class that it lacks. */
  private boolean hasLabels(FileListing table) {
    return table.columns().stream()
        .anyMatch(column ->
            !BoxColumns.hasRegions(column)
                && (flags
                    ? hasColumn(column.column())
                    : column.column().equalsIgnoreCase(column().column())));
  }

  /** The table of a test may have the columns of the labels, but empty or with one value. */
  private boolean hasPlaceholders(FileListing table) throws IOException {
    Function<List<String>, String> reader = reader(table);
    Set<String> some = new HashSet<>();
    table
        .rows()
        .forEach(row -> {
          if (some.size() < 2) {
            some.add(reader.apply(row));
          }
        });
    // On one day, a camera may have seen only deer.
    boolean ofFolder = table.reach().isLocal() || table.path().file().equals(first.path().file());
    boolean real =
        table.isOfRoboflow()
            || EdgeImpulseLabels.isIndex(table.path())
            || (ofFolder && !isOfTest(table));
    return some.size() < 2 && (some.contains("") || (!real && table.size() >= MIN_PLACEHOLDERS));
  }

  /** Also recognises test/meta/labels.csv, but not a folder like field-test around all tables. */
  private boolean isOfTest(FileListing table) {
    Stream<Optional<Split>> ofFolders =
        table.path().folders().stream()
            .filter(folder -> !first.path().folders().contains(folder))
            .map(SplitName::of);
    return Stream.concat(Stream.of(table.split()), ofFolders)
        .anyMatch(Optional.of(Split.TEST)::equals);
  }

  private void add(FileListing table) throws IOException {
    Function<List<String>, String> reader = reader(table);
    Map<String, String> own = labels.of(table);
    Set<String> mixed = new HashSet<>();
    table
        .rows()
        .forEach(row -> {
          String earlier = own.getOrDefault(table.nameIn(row), "");
          // A file may have a row for each of its tags.
          String label =
              tags.isPresent() ? TagCells.union(earlier, reader.apply(row)) : reader.apply(row);
          if (tags.isPresent() ? StagedTags.areValid(label) : !label.isEmpty()) {
            own.put(table.nameIn(row), label.intern());
            boolean differs = !earlier.isEmpty() && !earlier.equals(label);
            if (differs && table.hasBoxes() && tags.isEmpty()) {
              mixed.add(table.nameIn(row));
            } else if (differs && listedTwice.isEmpty()) {
              listedTwice = Optional.of(Words.printable(table.written(row)));
            }
          }
        });
    // A few pictures with objects of several classes are only left out.
    mixedObjects |= !Shares.isNearlyAll(own.size() - mixed.size(), own.size());
    mixed.forEach(own::remove);
  }

  /** Returns a function from a row to its joined tags, class or number; it gives "" for a gap. */
  private Function<List<String>, String> reader(FileListing table) {
    if (flags) {
      return FlagColumns.reader(columns, table.rows().columns());
    }
    int at = table.find(column().column());
    if (!numbers) {
      return row ->
          tags.map(label ->
                  String.join(TagLabel.JOINER, TagCells.parse(row.get(at), label.separator())))
              .orElseGet(row.get(at)::strip);
    }
    String name = table.rows().columns().get(at);
    // A test table may have the column without any number.
    ToDoubleFunction<String> parser =
        table.rows().numberColumns().contains(name) || table == first
            ? table.rows().numberLabel(name, LabelKind.NUMBER).orElseThrow()::parse
            : table.rows().numbers(at, /* unit= */ null);
    return row -> {
      double number = parser == null ? Double.NaN : parser.applyAsDouble(row.get(at).strip());
      return Math.abs(number) <= NumberLabel.MAX_VALUE ? Double.toString(number) : "";
    };
  }

  private boolean mayHaveTags() {
    return choice.kind() == null && !numbers && !flags && column().looksLikeTags();
  }

  /** Says what the tables give, and offers tags where they seem to have them. */
  List<String> notes() {
    String name = Words.some(columns.stream().map(TagSurvey::column).toList(), 3);
    String tables =
        Words.some(
            labels.tables().stream().map(table -> table.path().toString()).toList(), MAX_NAMED);
    if (tags.isPresent() || numbers) {
      return List.of(
          (numbers ? ImportNote.NUMBERS_FROM_TABLE : ImportNote.TAGS_FROM_TABLE)
              .sentence(name, tables));
    }
    Optional<String> offer =
        mayHaveTags()
            ? Optional.of(column().offer())
            : listedTwice
                .filter(file -> choice.kind() == null)
                .map(ImportNote.FILES_LISTED_TWICE::sentence);
    return Stream.concat(Stream.of(ImportNote.CLASSES_FROM_TABLE.sentence(tables)), offer.stream())
        .toList();
  }

  /** What was guessed about the form of the labels. */
  Optional<DataWarning> guess() {
    return flags ? Optional.of(FlagColumns.note(columns)) : tags.flatMap(any -> column().note());
  }

  boolean hasColumn(String name) {
    return columns.stream().anyMatch(column -> column.column().equals(name));
  }

  Optional<TagLabel> tagLabel() {
    return tags;
  }

  Optional<String> numberName() {
    return Optional.of(Words.printable(column().column())).filter(name -> numbers);
  }

  /** The label of a row's file; empty if it has none. */
  Optional<String> of(FileListing table, List<String> row) {
    return labels.tables().contains(table)
        ? Optional.ofNullable(labels.of(table).get(table.nameIn(row)))
        : Optional.empty();
  }

  /** Beside train.csv, a table such as test.csv gives its files their split, too. */
  SplitAndClass place(ArchivePath file, SplitAndClass byFolder) {
    if (byFolder.className().isPresent() && !choice.asksForTable() && !numbers) {
      return byFolder;
    }
    Split split = byFolder.split();
    boolean open = split == Split.TRAINING && first.split().equals(Optional.of(split));
    return labels
        .find(file, split)
        .filter(found -> tags.isPresent() || !found.value().isEmpty())
        .map(found ->
            SplitAndClass.of(
                open ? found.table().split().orElse(split) : split, Optional.of(found.value())))
        .orElse(SplitAndClass.of(split, Optional.empty()));
  }
}
