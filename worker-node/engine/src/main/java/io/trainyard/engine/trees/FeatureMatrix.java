package io.trainyard.engine.trees;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemStream;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.vectors.Vectors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * The first items of a split as a matrix. Its columns are the plain inputs, and then the means of
 * the categories. Stored splits are interleaved, so the first items are a fair sample.
 */
final class FeatureMatrix {
  private static final int MAX_ROWS = 500_000;
  private static final int MAX_MEANS_OF_CATEGORY = 8;
  private static final int BATCH_NUMBERS = 100_000;

  private final int inputs;
  private final int outputs;
  private final int[] plain;
  private final int width;
  private final int rows;
  private final float[] cells;
  private final float[] targets;
  private final List<TargetEncoding> encodings = new ArrayList<>();
  private int filled;

  private FeatureMatrix(int inputs, int outputs, OneHotDetector survey, long items, int folds) {
    this.inputs = inputs;
    this.outputs = outputs;
    this.plain = survey.plainInputs();
    this.width = plain.length + survey.categories().size() * meansOfCategory();
    this.rows =
        (int)
            Math.min(
                items, Math.max(1, TreeHyperparameters.maxCells(outputs, folds) / (width + outputs)));
    this.cells = new float[rows * width];
    this.targets = new float[rows * outputs];
  }

  /** Empty if stopped. */
  static Optional<FeatureMatrix> of(
      SplitData split, int inputs, Target target, int folds, BooleanSupplier stopped)
      throws IOException {
    OneHotDetector survey = new OneHotDetector(inputs);
    long items = Math.min(MAX_ROWS, split.items());
    if (!read(split, inputs, items, survey::add, stopped)) {
      return Optional.empty();
    }
    FeatureMatrix matrix = new FeatureMatrix(inputs, target.outputSize(), survey, items, folds);
    if (!read(split, inputs, matrix.rows, matrix.filler(target), stopped)) {
      return Optional.empty();
    }
    survey.categories().forEach(category -> matrix.addMeans(category, survey));
    return Optional.of(matrix);
  }

  private static boolean read(
      SplitData split, int inputs, long count, ObjIntConsumer<Batch> each, BooleanSupplier stopped)
      throws IOException {
    Batch batch =
        new Batch(Math.max(1, BATCH_NUMBERS / inputs), IntStream.range(0, inputs).toArray());
    try (ItemStream stream = split.inOrder()) {
      for (long done = 0; done < count && stream.next(batch); done += batch.items()) {
        for (int item = 0; item < Math.min(batch.items(), count - done); item++) {
          each.accept(batch, item);
        }
        if (stopped.getAsBoolean()) {
          return false;
        }
      }
    }
    return true;
  }

  private ObjIntConsumer<Batch> filler(Target target) {
    return (batch, item) -> {
      for (int column = 0; column < plain.length; column++) {
        cells[filled * width + column] = batch.features()[item * inputs + plain[column]];
      }
      float[] answer = target.targetsFor(batch.labels()[item]);
      System.arraycopy(answer, 0, targets, filled++ * outputs, outputs);
    };
  }

  /** The share of one of two classes says all; many classes share the bits of their numbers. */
  private int meansOfCategory() {
    if (outputs > MAX_MEANS_OF_CATEGORY) {
      return Integer.SIZE - Integer.numberOfLeadingZeros(outputs - 1);
    }
    return outputs == 2 ? 1 : outputs;
  }

  /** What one mean of a category averages, for each row. */
  private double[] averaged(int mean) {
    double[] values = new double[rows];
    for (int i = 0; i < targets.length; i++) {
      int output = i % outputs;
      boolean counts = outputs > MAX_MEANS_OF_CATEGORY ? (output >> mean & 1) == 1 : output == mean;
      values[i / outputs] += counts ? targets[i] : 0;
    }
    return values;
  }

  private void addMeans(OneHotDetector.Category category, OneHotDetector survey) {
    int[] values = survey.valuesOf(category, rows);
    for (int number = 0; number < meansOfCategory(); number++) {
      TargetEncoding mean =
          new TargetEncoding(
              category.first(), category.end() - category.first(), values, averaged(number));
      for (int row = 0; row < rows; row++) {
        cells[row * width + plain.length + encodings.size()] = mean.ofRow(row);
      }
      encodings.add(mean);
    }
  }

  int rows() {
    return rows;
  }

  int width() {
    return width;
  }

  /** Empty if stopped. */
  Optional<BinnedColumn[]> binned(int bins, BooleanSupplier stopped) {
    BinnedColumn[] columns = new BinnedColumn[width];
    float[] values = new float[rows];
    for (int column = 0; column < width; column++) {
      for (int row = 0; row < rows; row++) {
        values[row] = cells[row * width + column];
      }
      columns[column] = new BinnedColumn(values, bins);
      if (stopped.getAsBoolean()) {
        return Optional.empty();
      }
    }
    return Optional.of(columns);
  }

  /** The right outputs, row by row. */
  float[] targets() {
    return targets;
  }

  /** The mean of a function of the right outputs. */
  double meanOf(DoubleUnaryOperator function) {
    return IntStream.range(0, targets.length)
        .mapToDouble(i -> targets[i])
        .map(function)
        .average()
        .orElseThrow();
  }

  int classOf(int row) {
    return Vectors.argMax(targets, row * outputs, outputs);
  }

  int[] classCounts() {
    int[] counts = new int[outputs];
    for (int row = 0; row < rows; row++) {
      counts[classOf(row)]++;
    }
    return counts;
  }

  List<TargetEncoding> encodings() {
    return encodings;
  }

  /** The input of {@link TreeEnsemble} that a column is. */
  int inputOf(int column) {
    return column < plain.length ? plain[column] : inputs + column - plain.length;
  }
}
