package io.trainyard.data.table.leak;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.internal.text.GapWords;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.table.column.CodeDetection;
import io.trainyard.data.table.column.ColumnPreviews;
import io.trainyard.data.table.column.IdName;
import io.trainyard.data.table.column.TableColumn;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Judges by a sample of its cells whether a column has ids that tie rows together. The ids of
 * individuals always do; others only if the rows of an id agree in their label. Not thread-safe.
 */
public final class RepeatedIds {
  /** How sure it is that rows belong together; the surest first. */
  public enum Certainty {
    INDIVIDUALS,
    IDS,
    PERHAPS,
    NONE
  }

  private static final int SAMPLED_ROWS = 50_000;
  private static final int MIN_INDIVIDUALS = 10;
  static final int MIN_IDS = 20;

  /** At least one in this many rows of individuals must repeat an id. */
  private static final int RARE = 50;

  /** This many differences must be expected before their lack means anything. */
  private static final int MIN_EXPECTED = 10;

  private static final double LOOSE = 0.5;
  private static final double TIGHT = 0.1;

  private final String column;
  private final int fewestIds;
  private final IdName name;
  private final boolean many;
  private final boolean numberLabel;
  private final long step;
  private final SplittableRandom random = new SplittableRandom(0);
  private final Map<Long, Double> firstLabels = new HashMap<>();
  private final double[] labels = new double[2 * SAMPLED_ROWS];
  private int rows;
  private int codes;
  private double differences;
  private String example = "";

  /**
   * @param many whether the column has too many different cells to count them
   * @param fewestIds the fewest ids of a column whose name does not suggest individuals
   */
  public RepeatedIds(String column, boolean many, boolean numberLabel, long rows, int fewestIds) {
    this.column = column;
    this.name = IdName.of(column);
    this.many = many;
    this.numberLabel = numberLabel;
    this.step = 1 + rows / SAMPLED_ROWS;
    this.fewestIds = fewestIds;
  }

  /** Returns whether it is worth reading the column. */
  static boolean mayHaveIds(TableColumn column) {
    if (column.text() || column.use() == ColumnUse.CLASS || column.use() == ColumnUse.DATE) {
      return false;
    }
    int distinct = ColumnPreviews.of(column).distinct();
    return IdName.of(column.name()) == IdName.OTHER
        ? column.syntax() == null
            && distinct >= MIN_IDS
            && !CodeDetection.namesPlacesOrProducts(column)
            && !CodeDetection.hasNumericCodes(column)
        : distinct >= MIN_INDIVIDUALS;
  }

  /** Returns equal keys for cells that differ only in case and outer blanks, and 0 for a gap. */
  public static long key(CharSequence cell) {
    String id = cell.toString().strip().toLowerCase(Locale.ROOT);
    long key = 0;
    for (int i = 0; i < id.length(); i++) {
      key = SeedMixer.mix(key ^ id.charAt(i));
    }
    return id.isEmpty() || GapWords.isCertain(id) ? 0 : key;
  }

  /** If there are many ids, takes some with all their rows: sampling rows would miss repeats. */
  public void add(CharSequence cell, double label) {
    long key = key(cell);
    boolean sampled = (many ? Math.floorMod(key, step) : random.nextLong(step)) == 0;
    if (key == 0 || !sampled || rows == labels.length) {
      return;
    }
    labels[rows++] = label;
    codes += isCode(cell) ? 1 : 0;
    Double first = firstLabels.putIfAbsent(key, label);
    if (first != null) {
      differences += difference(first, label);
      example = example.isEmpty() ? Words.printable(cell.toString().strip()) : example;
    }
  }

  public String column() {
    return column;
  }

  /** Says that the rows of an id stay together, or proposes it with {@code word} for the column. */
  public DataWarning warning(boolean grouped, String word) {
    String shown = Words.printable(column);
    return grouped
        ? DataWarning.of(
            ImportNote.IDS_GROUPED, Map.of("group", UploadOptions.NO_GROUP), shown, example)
        : DataWarning.of(ImportNote.IDS_APART, Map.of("group", word), shown, example, word);
  }

  public int count() {
    return firstLabels.size();
  }

  public Certainty certainty() {
    int ids = count();
    int repeats = rows - ids;
    boolean coded = Shares.isNearlyAll(codes, rows);
    boolean individuals = name == IdName.ID_OF_INDIVIDUAL || (name == IdName.INDIVIDUAL && coded);
    if (individuals && ids >= MIN_INDIVIDUALS && repeats * RARE >= rows) {
      return Certainty.INDIVIDUALS;
    }
    if (name != IdName.OTHER) {
      boolean enough =
          ids >= (name == IdName.ID ? fewestIds : Math.min(fewestIds, MIN_INDIVIDUALS))
              && Shares.reaches(repeats, rows, 20);
      if (!enough || !labelsDifferAtMost(LOOSE)) {
        return Certainty.NONE;
      }
      // The id of a shop or a product may be just what the model should learn from.
      return labelsDifferAtMost(TIGHT) ? Certainty.IDS : Certainty.PERHAPS;
    }
    if (ids < fewestIds || !Shares.isHalfOrMore(repeats, rows) || !labelsDifferAtMost(TIGHT)) {
      return Certainty.NONE;
    }
    return coded ? Certainty.IDS : Certainty.PERHAPS;
  }

  /** Compares how much labels differ within an id with how much those of any two rows do. */
  private boolean labelsDifferAtMost(double share) {
    SplittableRandom partners = new SplittableRandom(0);
    double anyTwo = 0;
    double unequal = 0;
    for (int row = 0; row < rows; row++) {
      double difference = difference(labels[row], labels[partners.nextInt(rows)]);
      anyTwo += difference;
      unequal += Math.signum(difference);
    }
    double repeated = 1 - (double) firstLabels.size() / rows;
    return unequal * repeated >= MIN_EXPECTED && differences <= share * anyTwo * repeated;
  }

  private double difference(double label, double other) {
    return numberLabel ? Math.abs(label - other) : label == other ? 0 : 1;
  }

  /** Accepts codes such as 17 or P-017, but not 1.5 or a sentence. */
  private static boolean isCode(CharSequence cell) {
    return cell.chars().anyMatch(Character::isDigit)
        && cell.toString().strip().chars().noneMatch(c -> c == '.' || c == ',' || c == ' ');
  }
}
