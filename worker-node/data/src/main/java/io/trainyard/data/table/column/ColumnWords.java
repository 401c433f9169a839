package io.trainyard.data.table.column;

import io.trainyard.contract.internal.text.GapWords;
import io.trainyard.data.table.cell.CategoryCells;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.WordIndex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The values of a column of words. Spellings that differ only in letter case are one value, which
 * is called as most cells write it. Not thread-safe.
 */
public final class ColumnWords implements CellParser {
  private final WordCounts texts;

  /** For each text, the number of its value, or NaN if it means a missing value. */
  private final double[] numbers;

  private final List<Value> values;
  private final Set<String> otherSpellings = new TreeSet<>();
  private final CategoryCells others;

  private static final class Value {
    private final String name;
    private final List<Integer> texts = new ArrayList<>();
    private long count;

    private Value(String name) {
      this.name = name;
    }
  }

  ColumnWords(ColumnProfile profile) {
    this.texts = profile.valueTexts();
    this.numbers = new double[texts.size()];
    this.values = findValues(profile);
    for (int number = 0; number < values.size(); number++) {
      for (int text : values.get(number).texts) {
        numbers[text] = number;
      }
    }
    this.others = new CategoryCells(names());
  }

  /** Joins all spellings of a value, and sorts the values by their frequency. */
  private List<Value> findValues(ColumnProfile profile) {
    boolean codes = areCountryCodes();
    WordIndex index = new WordIndex();
    List<Value> found = new ArrayList<>();
    for (int text : byFrequency()) {
      String word = texts.word(text);
      if (GapWords.isPossible(word)
          ? !profile.areGapWordsValues()
          : GapWords.isCertain(word) && !codes) {
        numbers[text] = Double.NaN;
        continue;
      }
      int known = index.findSpelling(word);
      if (known < 0) {
        String name = WordIndex.name(word);
        index.add(name);
        found.add(new Value(name));
      } else {
        otherSpellings.add(word);
      }
      Value value = found.get(known < 0 ? found.size() - 1 : known);
      value.texts.add(text);
      value.count += texts.count(text);
    }
    found.sort(
        Comparator.<Value>comparingLong(value -> -value.count)
            .thenComparing(value -> value.texts.stream().min(Integer::compare).orElseThrow()));
    return found;
  }

  private int[] byFrequency() {
    return IntStream.range(0, texts.size())
        .boxed()
        .sorted(Comparator.comparingLong(text -> -texts.count(text)))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  /** Among codes such as AF, EU and SA, NA stands for a country or continent. */
  private boolean areCountryCodes() {
    return texts.size() > 3
        && IntStream.range(0, texts.size())
            .allMatch(text -> texts.word(text).matches("[A-Z][A-Z]"));
  }

  /** Returns the number of a value, or what {@link CategoryCells} returns for other texts. */
  @Override
  public double parse(CharSequence text) {
    int known = texts.indexOf(text);
    return known >= 0 ? numbers[known] : others.parse(text);
  }

  /** All values, the most frequent first. */
  public List<String> names() {
    return values.stream().map(value -> value.name).toList();
  }

  long total() {
    return values.stream().mapToLong(value -> value.count).sum();
  }

  /** The number of cells whose value occurs at least so often. */
  long totalOfFrequent(long least) {
    return values.stream().mapToLong(value -> value.count).filter(count -> count >= least).sum();
  }

  /** Spellings that count as another one, which differs only in letter case. */
  Set<String> otherSpellings() {
    return otherSpellings;
  }
}
