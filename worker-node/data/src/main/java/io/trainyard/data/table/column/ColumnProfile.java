package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.dataset.ZeroCells;
import io.trainyard.contract.internal.text.GapWords;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.cell.CellText;
import io.trainyard.data.table.cell.DateCells;
import io.trainyard.data.table.cell.NumberCells;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.cell.YesNoCells;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What the cells of a column have in common. Every different text is examined once, as long as
 * there are not too many. Not thread-safe.
 */
public final class ColumnProfile {
  /** Longer texts are comments; they are not kept in memory. */
  static final int MAX_TEXT_LENGTH = 500;

  private final WordCounts texts;
  private final TwoReadings numbers =
      new TwoReadings(text -> number(text, false), text -> number(text, true));
  private final TwoReadings dates =
      new TwoReadings(
          text -> DateCells.parseDate(text, false), text -> DateCells.parseDate(text, true));
  private final NumberProfile times = new NumberProfile();
  private final TextProfile wording = new TextProfile();
  private final DashProfile dashes = new DashProfile();
  private ZeroCells zeros = ZeroCells.NONE;
  private long guessedZeros;
  private long cells;
  private long empty;
  private long gaps;
  private long possibleGaps;
  private long yes;
  private long no;
  private long otherWords;
  private int differentWords;
  private String unit = "";
  private long cellsWithUnit;
  private long refusedUnits;
  private boolean manyTexts;
  private @Nullable ColumnWords words;
  private @Nullable WordSurvey survey;
  private boolean recounted;

  public ColumnProfile(int maxTexts) {
    this.texts = new WordCounts(maxTexts);
  }

  public void add(CellText cell) {
    cells++;
    dashes.see(cell);
    if (cell.isEmpty()) {
      empty++;
    } else if (manyTexts) {
      examine(cell, 1);
    } else if (cell.length() > MAX_TEXT_LENGTH || !texts.count(cell)) {
      examineCounted();
      manyTexts = true;
      examine(cell, 1);
    }
  }

  /** Must be called once, after the last cell. */
  public void finish() {
    finish(null);
  }

  /** Finishes with what the user said about the gaps of the column, or null for nothing. */
  public void finish(@Nullable Missing asked) {
    examineCounted();
    if (numbers.count() > 0 || (values() == 0 && dashes.withCurrency() > 0)) {
      zeros =
          asked == null
              ? dashes.guess(unit, this::someTexts)
              : asked == Missing.ZERO ? ZeroCells.GAPS : ZeroCells.NONE;
    }
    long count = zeroCells();
    guessedZeros = asked == null ? count : 0;
    if (count > 0) {
      numbers.add("0", count);
    } else if (asked != null) {
      possibleGaps += dashes.withCurrency();
    } else if (dashes.withCurrency() > 0) {
      examineWord(dashes.example(), dashes.withCurrency());
    }
  }

  private long zeroCells() {
    return switch (zeros) {
      case NONE -> 0;
      case CURRENCY_DASHES -> dashes.withCurrency();
      case DASHES -> dashes.withCurrency() + dashes.bare();
      case GAPS -> dashes.withCurrency() + empty + gaps + possibleGaps;
    };
  }

  private double number(CharSequence text, boolean decimalComma) {
    double written = NumberCells.parse(text, decimalComma);
    double value =
        unit.isEmpty() ? written : new Unit(unit, true).convert(written, Unit.signOf(text));
    return Double.isNaN(value) ? written : value;
  }

  /** Numbers are converted to the most frequent unit among the counted texts. */
  private void examineCounted() {
    Map<String, Long> units = new LinkedHashMap<>();
    for (int i = 0; !manyTexts && i < texts.size(); i++) {
      units.merge(Unit.signOf(texts.word(i)), texts.count(i), Long::sum);
    }
    units.keySet().removeIf(sign -> !Unit.isKnown(sign));
    unit = units.keySet().stream().max(Comparator.comparing(units::get)).orElse(unit);
    for (int i = 0; !manyTexts && i < texts.size(); i++) {
      examine(texts.word(i), texts.count(i));
    }
  }

  private void examine(CharSequence text, long count) {
    if (numbers.add(text, count)) {
      examineUnit(text, count);
    } else if (!dashes.add(text, count)) {
      examineOther(text, count);
    }
  }

  private void examineOther(CharSequence text, long count) {
    if (GapWords.isCertain(text)) {
      gaps += count;
    } else if (GapWords.isPossible(text)) {
      possibleGaps += count;
    } else if (!dates.add(text, count)) {
      examineWord(text, count);
    }
  }

  private void examineUnit(CharSequence text, long count) {
    String found = Unit.signOf(text);
    if (!found.isEmpty()) {
      unit = unit.isEmpty() ? found : unit;
      cellsWithUnit += count;
      refusedUnits += new Unit(unit, true).refuses(text) ? count : 0;
    }
  }

  private void examineWord(CharSequence text, long count) {
    double time = DateCells.parseTime(text);
    if (!Double.isNaN(time)) {
      times.add(time, count);
      return;
    }
    differentWords++;
    wording.add(text, count);
    double truth = YesNoCells.parse(text);
    if (Double.isNaN(truth)) {
      otherWords += count;
    } else if (truth > 0) {
      yes += count;
    } else {
      no += count;
    }
  }

  public long cells() {
    return cells;
  }

  /** Cells that are empty or say that a value is missing. */
  public long gaps() {
    return zeros == ZeroCells.GAPS ? 0 : empty + gaps;
  }

  /** Which cells without a digit are 0, if the column is read as numbers. */
  public ZeroCells zeros() {
    return zeros;
  }

  /** How many dashes count as 0 although nobody said so. */
  long guessedZeros() {
    return guessedZeros;
  }

  DashProfile dashes() {
    return dashes;
  }

  /** Returns whether its cells that are not empty differ. */
  public boolean varies() {
    return manyTexts || texts.size() > 1 || (zeros == ZeroCells.GAPS && empty > 0);
  }

  /** Cells with a word such as "none", which means a missing value among numbers. */
  long possibleGaps() {
    return possibleGaps;
  }

  /** Cells with a number, a date or a word. */
  long values() {
    return numbers.count() + dates.count() + times.count() + wordCells();
  }

  /** Cells with a word that is no number, date or gap. */
  private long wordCells() {
    return yes + no + otherWords;
  }

  /** Returns whether a word such as "none" is frequent enough to be a value among other words. */
  boolean areGapWordsValues() {
    return possibleGaps > 0 && Shares.reaches(possibleGaps, cells, 5);
  }

  /** Returns whether the words are only opposites such as yes and no. */
  boolean isYesNo() {
    return yes > 0 && no > 0 && values() == yes + no && !areGapWordsValues();
  }

  /**
   * Returns whether so many cells are the rule in this column. The others must be few, or all have
   * the same one or two words.
   */
  boolean areMost(long count) {
    boolean twoThirds = 3 * count >= 2 * values();
    return count > 0 && (Shares.isNearlyAll(count, values()) || (twoThirds && differentWords <= 2));
  }

  TwoReadings numbers() {
    return numbers;
  }

  TwoReadings dates() {
    return dates;
  }

  TextProfile wording() {
    return wording;
  }

  NumberProfile times() {
    return times;
  }

  /** The most frequent unit; empty if most values have none. */
  public String unit() {
    long zeroDashes = zeros == ZeroCells.NONE ? 0 : dashes.withCurrency();
    long written = cells - empty - gaps - possibleGaps - zeroDashes;
    return 2 * cellsWithUnit <= written ? "" : unit;
  }

  /** If few cells have a unit, and the name has none, the cells are at least converted alike. */
  Unit unit(String name) {
    Unit known = Unit.of(name, unit());
    return known.sign().isEmpty() && hasUnit() ? new Unit(unit, false) : known;
  }

  boolean hasUnit() {
    return cellsWithUnit > 0;
  }

  /** Returns whether more than a few cells have units that cannot be converted into each other. */
  boolean hasMixedUnits() {
    return refusedUnits > 0 && !Shares.isNearlyAll(cellsWithUnit - refusedUnits, cellsWithUnit);
  }

  /** The different texts; not all of them if {@link #hasManyTexts()}. */
  WordCounts texts() {
    return texts;
  }

  public List<String> someTexts() {
    return IntStream.range(0, texts.size()).mapToObj(texts::word).toList();
  }

  boolean hasManyTexts() {
    return manyTexts;
  }

  /** Of many texts, the survey has only the first ones unless they were counted again. */
  public WordSurvey survey() {
    if (survey == null) {
      survey = WordSurvey.of(texts, cells - empty - texts.total());
    }
    return survey;
  }

  void setSurvey(WordSurvey ofAllTexts) {
    survey = ofAllTexts;
    recounted = true;
    words = null;
  }

  boolean isRecounted() {
    return recounted;
  }

  /** The texts that can be values of a category. */
  WordCounts valueTexts() {
    return recounted && survey().frequent().size() > 0 ? survey().frequent() : texts;
  }

  /** The values, if the column has words. */
  ColumnWords words() {
    if (words == null) {
      words = new ColumnWords(this);
    }
    return words;
  }
}
