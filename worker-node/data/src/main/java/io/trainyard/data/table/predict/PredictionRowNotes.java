package io.trainyard.data.table.predict;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.data.table.cell.CellKind;
import io.trainyard.data.table.cell.ValueText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Collects what is unusual about encoded rows. All cells of a column with the same fault are one
 * sentence, which counts them and shows the first. Not thread-safe.
 */
final class PredictionRowNotes {
  private static final int MAX_NOTES = 20;

  /** Up to this many missing columns get a sentence each. */
  private static final int FEW_MISSING = 3;

  private static final int MISSING_NAMED = 10;

  /** Infinity counts as a gap, but gets a note because nobody left it on purpose. */
  private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?inf(inity)?");

  private final Map<String, Cells> missing = new LinkedHashMap<>();
  private final Map<String, Cells> unknown = new LinkedHashMap<>();
  private final Map<String, Cells> filled = new LinkedHashMap<>();

  private final Map<String, Long> textNotes = new LinkedHashMap<>();
  private final Map<String, Cells> gapsOfRows = new LinkedHashMap<>();

  private static final class Cells {
    private final InputColumn input;
    private final String first;
    private long count;

    private Cells(InputColumn input, String first) {
      this.input = input;
      this.first = first;
    }
  }

  void addMissing(InputColumn input) {
    add(missing, input, "");
  }

  /** Adds a note unless the text says that the value is missing. */
  void addUnknown(InputColumn input, CharSequence text) {
    CellKind kind = CellKind.of(text);
    if ((kind != CellKind.EMPTY && kind != CellKind.GAP) || INFINITY.matcher(text).matches()) {
      add(unknown, input, text);
    }
  }

  /** The prediction range was measured mostly on rows whose words the training data had. */
  void checkRange(InputColumn category) {
    if (unknown.containsKey(category.name())) {
      textNotes.merge(ImportNote.CELL_BEYOND_RANGE.sentence(category.name()), 1L, Long::sum);
    }
  }

  /** The prediction range allows for gaps only in columns that had them. A row notes this once. */
  void checkRangeOfGap(InputColumn input) {
    if (!input.learnsFromGaps()) {
      textNotes.put(ImportNote.CELL_FILLED_BEYOND_RANGE.sentence(), 1L);
    }
  }

  /** Notes a gap, unless another note about its column says already that it was filled. */
  void addFilled(InputColumn input) {
    if (!missing.containsKey(input.name()) && !unknown.containsKey(input.name())) {
      add(filled, input, "");
    }
  }

  void checkZone(NumberInput input, String text) {
    TimeZones.difference(input, text)
        .ifPresent(note -> textNotes.merge(note.sentence(input.name()), 1L, Long::sum));
  }

  /** Notes a text that is empty or was cut. */
  void checkText(TextColumn column, String text, String cut) {
    if (text.isEmpty()) {
      textNotes.merge(ImportNote.CELL_WITHOUT_TEXT.sentence(column.name()), 1L, Long::sum);
    } else if (cut.length() < text.length()) {
      textNotes.merge(
          ImportNote.CELL_TEXT_CUT.sentence(column.name(), column.bytes()), 1L, Long::sum);
    }
  }

  /** Adds the notes of a further row, without gaps of a kind that the training data had. */
  void addRow(PredictionRowNotes row) {
    addAll(gapsOfRows, row.filled);
    gapsOfRows.values().removeIf(cells -> cells.input.learnsFromGaps());
    addAll(missing, row.missing);
    addAll(unknown, row.unknown);
    row.textNotes.forEach((note, count) -> textNotes.merge(note, count, Long::sum));
  }

  private static void addAll(Map<String, Cells> notes, Map<String, Cells> further) {
    further.forEach((name, cells) ->
        notes.computeIfAbsent(name, key -> new Cells(cells.input, cells.first)).count +=
            cells.count);
  }

  private static void add(Map<String, Cells> notes, InputColumn input, CharSequence text) {
    notes.computeIfAbsent(input.name(), name -> new Cells(input, Words.printable(text.toString())))
        .count++;
  }

  List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    if (missing.size() > FEW_MISSING) {
      addMissingColumns(/* learnedGaps= */ false, "typical values are used instead", sentences);
      addMissingColumns(/* learnedGaps= */ true, "they count as empty", sentences);
    } else {
      missing.values().forEach(cells -> sentences.add(counted(missing(cells), cells.count)));
    }
    unknown.values().forEach(cells -> sentences.add(unknown(cells)));
    filled.values().forEach(cells -> sentences.add(counted(filled(cells), cells.count)));
    sentences.addAll(aboutGapsOfRows());
    textNotes.forEach((note, count) -> sentences.add(counted(note, count)));
    int more = sentences.size() - MAX_NOTES;
    if (more <= 1) {
      return sentences;
    }
    List<String> first = new ArrayList<>(sentences.subList(0, MAX_NOTES));
    first.add(more + " more columns have such cells.");
    return first;
  }

  private List<String> aboutGapsOfRows() {
    if (gapsOfRows.size() <= FEW_MISSING) {
      return gapsOfRows.values().stream()
          .map(cells -> counted(filled(cells), cells.count))
          .toList();
    }
    long count = gapsOfRows.values().stream().mapToLong(cells -> cells.count).sum();
    String names = Words.some(List.copyOf(gapsOfRows.keySet()), MISSING_NAMED);
    return List.of(ImportNote.CELLS_FILLED.sentence(count, names));
  }

  private void addMissingColumns(boolean learnedGaps, String result, List<String> sentences) {
    List<Cells> columns =
        missing.values().stream()
            .filter(cells -> cells.input.learnsFromGaps() == learnedGaps)
            .toList();
    List<String> names = columns.stream().map(cells -> cells.input.name()).toList();
    if (columns.size() == 1) {
      sentences.add(missing(columns.get(0)));
    } else if (!columns.isEmpty()) {
      sentences.add(
          "There are no columns %s; %s.".formatted(Words.some(names, MISSING_NAMED), result));
    }
  }

  private static String counted(String sentence, long rows) {
    return rows > 1
        ? sentence.substring(0, sentence.length() - 1) + " (" + rows + " rows)."
        : sentence;
  }

  private static String missing(Cells cells) {
    return cells.input.learnsFromGaps()
        ? "There is no column %s; it counts as empty.".formatted(cells.input.name())
        : "There is no column %s; %s is used instead."
            .formatted(cells.input.name(), fill(cells.input));
  }

  private static String filled(Cells cells) {
    return cells.input.learnsFromGaps()
        ? ImportNote.CELL_EMPTY.sentence(cells.input.name())
        : ImportNote.CELL_FILLED.sentence(cells.input.name(), fill(cells.input));
  }

  private static String unknown(Cells cells) {
    String name = cells.input.name();
    if (cells.input instanceof NumberInput number) {
      NumericColumnFormat syntax = number.syntax();
      return cells.count == 1
          ? ImportNote.CELL_UNREADABLE.sentence(name, cells.first, one(syntax), fill(number))
          : "Column %s has %d cells that are %s, such as \"%s\"; %s is used instead."
              .formatted(name, cells.count, none(syntax), cells.first, fill(number));
    }
    if (Boolean.TRUE.equals(((CategoryInput) cells.input).rareValues())) {
      return cells.count == 1
          ? ImportNote.CELL_RARE.sentence(name, cells.first)
          : "Column %s has %d cells with values that the training data had seldom or never, such as \"%s\"."
              .formatted(name, cells.count, cells.first);
    }
    return cells.count == 1
        ? ImportNote.CELL_UNKNOWN.sentence(name, cells.first)
        : "Column %s has %d cells with words that the training data did not have, such as \"%s\"."
            .formatted(name, cells.count, cells.first);
  }

  private static String one(NumericColumnFormat syntax) {
    return switch (syntax) {
      case DECIMAL_POINT, DECIMAL_COMMA -> "a number";
      case DATE_YEAR_FIRST, DATE_DAY_FIRST, DATE_MONTH_FIRST -> "a date";
      case TIME -> "a time";
      case YES_NO -> "yes or no";
    };
  }

  private static String none(NumericColumnFormat syntax) {
    return switch (syntax) {
      case DECIMAL_POINT, DECIMAL_COMMA -> "no numbers";
      case DATE_YEAR_FIRST, DATE_DAY_FIRST, DATE_MONTH_FIRST -> "no dates";
      case TIME -> "no times";
      case YES_NO -> "neither yes nor no";
    };
  }

  private static String fill(InputColumn input) {
    if (input.learnsFromGaps()) {
      return "\"\"";
    }
    return input instanceof NumberInput number
        ? ValueText.of(number.fill(), number.syntax())
        : ((CategoryInput) input).fill();
  }
}
