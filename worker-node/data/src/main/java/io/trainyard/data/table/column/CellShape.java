package io.trainyard.data.table.column;

import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.cell.CellParts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Whether the cells of a column of words have parts that can be inputs.
 *
 * @param inputs about how many different parts they have
 */
public record CellShape(Form form, long inputs) {
  static final CellShape PLAIN = new CellShape(Form.PLAIN, 0);

  /** Up to this many codes are each treated as a value of their own. */
  private static final int FEW_CODES = 20;

  /** A code is short and has at most a few numbers. Hashes have more; file names have an ending. */
  private static final Pattern CODE =
      Pattern.compile("(?=.{1,24}$)(?!.*\\.\\p{Alpha}\\w{1,6}$)\\D*+(\\d++\\D*+){0,3}");

  /** Cells are ids if their parts allow this many combinations for each cell. */
  private static final int SPARSE = 1000;

  /** The limit for the mean length of items; clauses of sentences are longer. */
  private static final int ITEM_LENGTH = 20;

  public enum Form {
    PLAIN,
    /** A list, such as wifi|pool. */
    LIST,
    /** A code, such as C85, 309_1 or B/0/P. */
    CODE
  }

  static CellShape of(WordCounts cells) {
    CellShape list = asList(cells);
    return list.form == Form.LIST ? list : asCode(cells);
  }

  /** The items of lists repeat, and are fewer than their combinations. */
  private static CellShape asList(WordCounts cells) {
    Map<String, Long> counts = new HashMap<>();
    long several = 0;
    for (int i = 0; i < cells.size() && counts.size() < WordSurvey.MAX_TEXTS_PER_COLUMN; i++) {
      long rows = cells.count(i);
      Set<String> items = CellParts.items(cells.word(i));
      items.forEach(item -> counts.merge(item, rows, Long::sum));
      several += items.size() > 1 ? rows : 0;
    }
    long all = counts.values().stream().mapToLong(Long::longValue).sum();
    counts.values().removeIf(count -> count < WordSurvey.FREQUENT);
    long repeated = counts.values().stream().mapToLong(Long::longValue).sum();
    long length =
        counts.entrySet().stream()
            .mapToLong(item -> item.getKey().length() * item.getValue())
            .sum();
    boolean someHaveSeveral = Shares.exceeds(several, cells.total(), 10);
    boolean itemsRepeat = Shares.reaches(repeated, all, 70) && counts.size() < cells.size();
    boolean list = someHaveSeveral && itemsRepeat && length <= ITEM_LENGTH * repeated;
    return list ? new CellShape(Form.LIST, counts.size()) : PLAIN;
  }

  private static CellShape asCode(WordCounts cells) {
    List<Set<String>> runs = new ArrayList<>();
    IntStream.range(0, 2 * CellParts.MAX_RUNS).forEach(run -> runs.add(new HashSet<>()));
    long coded = 0;
    long numbered = 0;
    for (int i = 0; i < cells.size(); i++) {
      if (CODE.matcher(cells.word(i)).matches()) {
        List<String> numbers = CellParts.numbers(cells.word(i));
        addRuns(CellParts.letters(cells.word(i)), runs);
        addRuns(numbers, runs.subList(CellParts.MAX_RUNS, runs.size()));
        coded += cells.count(i);
        numbered += numbers.isEmpty() ? 0 : cells.count(i);
      }
    }
    boolean code =
        cells.size() > FEW_CODES
            && Shares.isNearlyAll(coded, cells.total())
            && Shares.reaches(numbered, cells.total(), 80)
            && !areIds(runs, cells);
    long letters = runs.stream().limit(CellParts.MAX_RUNS).mapToLong(Set::size).sum();
    return code ? new CellShape(Form.CODE, letters + CellParts.MAX_RUNS) : PLAIN;
  }

  private static void addRuns(List<String> found, List<Set<String>> runs) {
    IntStream.range(0, found.size()).forEach(run -> runs.get(run).add(found.get(run)));
  }

  /** One part tells the cells apart, as in INV-0017, or all do, as in a phone number. */
  private static boolean areIds(List<Set<String>> runs, WordCounts cells) {
    double combinations =
        runs.stream().mapToDouble(run -> Math.max(1, run.size())).reduce(1, (a, b) -> a * b);
    boolean counter = runs.stream().anyMatch(run -> Shares.reaches(run.size(), cells.size(), 98));
    boolean seldomRepeat = cells.total() < 3L * cells.size();
    // A counter that repeats at times has one prefix, unlike postal codes and cabins.
    return Shares.isNearlyAll(cells.size(), cells.total())
        ? counter || combinations > (double) SPARSE * cells.size()
        : counter && runs.get(0).size() == 1 && seldomRepeat;
  }
}
