package io.trainyard.data.array;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.DatasetErrors;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The labels of an array: numbers, texts or one-hot rows. Takes eight bytes for each. */
final class LabelArray {
  /** Above this value, a double cannot tell all whole numbers apart. */
  private static final double MAX_WHOLE = 0x1p53;

  private final NpyArray array;
  private final double[] values;

  /** The different texts; the values are then their positions. */
  private final List<String> texts = new ArrayList<>();

  private LabelArray(NpyArray array) {
    this.array = array;
    this.values = new double[array.length()];
  }

  /** Returns whether the shape and type of an array allow that it labels so many pictures. */
  static boolean fits(NpyArray array, int pictures) {
    int rank = array.shape().size();
    return array.length() == pictures
        && rank <= 2
        && (width(array) == 1 ? array.type().bytes() > 0 : array.type().isNumber())
        && width(array) > 0;
  }

  private static int width(NpyArray array) {
    return array.shape().size() < 2 ? 1 : array.shape().get(1);
  }

  static LabelArray read(NpyArray array) throws IOException {
    LabelArray labels = new LabelArray(array);
    try (NpyArray.Values stored = array.open()) {
      if (array.type().isText()) {
        labels.readTexts(stored);
      } else if (width(array) > 1) {
        labels.readOneHot(stored);
      } else {
        labels.readNumbers(stored);
      }
    }
    return labels;
  }

  private void readNumbers(NpyArray.Values stored) throws IOException {
    for (int row = 0; row < values.length; row++) {
      values[row] = stored.number();
      if (array.type().kind() != NpyType.Kind.FLOAT && Math.abs(values[row]) >= MAX_WHOLE) {
        throw array.refusal("has too large a label in row " + row + ". Save it with astype(str).");
      }
    }
  }

  private void readTexts(NpyArray.Values stored) throws IOException {
    Map<String, Integer> positions = new LinkedHashMap<>();
    for (int row = 0; row < values.length; row++) {
      values[row] = positions.computeIfAbsent(stored.text().strip(), text -> positions.size());
      if (positions.size() > ClassNumbering.MAX_CLASSES) {
        throw DatasetErrors.invalidOption(
            "label", ReasonCode.TOO_MANY_CLASSES, ClassNumbering.MAX_CLASSES);
      }
    }
    texts.addAll(positions.keySet());
  }

  /** The one-hot rows of pandas are stored column by column. */
  private void readOneHot(NpyArray.Values stored) throws IOException {
    Arrays.fill(values, Double.NaN);
    boolean byColumn = array.header().columnMajor();
    int width = width(array);
    for (long at = 0; at < (long) values.length * width; at++) {
      int row = (int) (byColumn ? at % values.length : at / width);
      double value = stored.number();
      if (value == 1 && Double.isNaN(values[row])) {
        values[row] = (int) (byColumn ? at / values.length : at % width);
      } else if (value != 0) {
        throw array.refusal(
            "is not one-hot in row %d. Give each picture one class or one number. For tags, save the pictures as files, with a table of their names and tags."
                .formatted(row));
      }
    }
  }

  boolean hasFractions() {
    return Arrays.stream(values).anyMatch(value -> Double.isFinite(value) && value % 1 != 0);
  }

  /** Returns empty if the label is missing, or cannot be the name of a class. */
  Optional<String> get(int index) {
    double value = values[index];
    if (!Double.isFinite(value)) {
      return Optional.empty();
    }
    return Optional.of(array.type().isText() ? texts.get((int) value) : written(value))
        .filter(ClassNumbering::isValidName);
  }

  private String written(double value) {
    if (array.type().kind() == NpyType.Kind.BOOLEAN && width(array) == 1) {
      return value == 0 ? "False" : "True";
    }
    // As a double, the float 0.1 would be 0.10000000149011612.
    boolean narrow =
        array.type().kind() == NpyType.Kind.FLOAT && array.type().bytes() < Double.BYTES;
    String digits = narrow ? Float.toString((float) value) : Double.toString(value);
    return new BigDecimal(digits).stripTrailingZeros().toPlainString();
  }
}
