package io.trainyard.engine.extension.trees;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.trees.TreeEnsemble;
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
 * The training rows of the trees, with the shape (row, column). The columns are the plain inputs,
 * followed by the target encodings of the categories. A large split is cut off, which leaves a fair
 * sample because stored splits are interleaved.
 */
final class FeatureMatrix {
  private static final int MAX_ROWS = 500_000;
  private static final int MAX_ENCODINGS_PER_CATEGORY = 8;
  private static final int FLOATS_PER_BATCH = 100_000;

  private final int inputSize;
  private final int outputSize;
  private final int[] plainInputs;
  private final int width;
  private final int rows;
  private final float[] cells;
  private final float[] targets;
  private final List<TargetEncoding> encodings = new ArrayList<>();
  private int filledRows;

  private FeatureMatrix(
      int inputSize, int outputSize, OneHotDetector detector, long items, int folds) {
    this.inputSize = inputSize;
    this.outputSize = outputSize;
    this.plainInputs = detector.plainInputs();
    this.width = plainInputs.length + detector.categories().size() * encodingsPerCategory();
    this.rows =
        (int)
            Math.min(
                items,
                Math.max(
                    1, TreeHyperparameters.maxCells(outputSize, folds) / (width + outputSize)));
    this.cells = new float[rows * width];
    this.targets = new float[rows * outputSize];
  }

  /** Returns empty if it was stopped. */
  static Optional<FeatureMatrix> of(
      SplitData split, int inputSize, Target target, int folds, BooleanSupplier stopped)
      throws IOException {
    OneHotDetector detector = new OneHotDetector(inputSize);
    long items = Math.min(MAX_ROWS, split.items());
    if (!read(split, inputSize, items, detector::add, stopped)) {
      return Optional.empty();
    }
    FeatureMatrix matrix =
        new FeatureMatrix(inputSize, target.outputSize(), detector, items, folds);
    if (!read(split, inputSize, matrix.rows, matrix.filler(target), stopped)) {
      return Optional.empty();
    }
    detector.categories().forEach(category -> matrix.addTargetEncodings(category, detector));
    return Optional.of(matrix);
  }

  private static boolean read(
      SplitData split,
      int inputSize,
      long count,
      ObjIntConsumer<Batch> receiver,
      BooleanSupplier stopped)
      throws IOException {
    Batch batch =
        new Batch(
            Math.max(1, FLOATS_PER_BATCH / inputSize), IntStream.range(0, inputSize).toArray());
    try (BatchLoader stream = split.inOrder()) {
      for (long done = 0; done < count && stream.next(batch); done += batch.items()) {
        for (int item = 0; item < Math.min(batch.items(), count - done); item++) {
          receiver.accept(batch, item);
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
      for (int column = 0; column < plainInputs.length; column++) {
        cells[filledRows * width + column] =
            batch.features()[item * inputSize + plainInputs[column]];
      }
      float[] rowTargets = target.targetsFor(batch.labels()[item]);
      System.arraycopy(rowTargets, 0, targets, filledRows++ * outputSize, outputSize);
    };
  }

  /** Two classes need only one encoding. Many classes get one for each bit of the class index. */
  private int encodingsPerCategory() {
    if (outputSize > MAX_ENCODINGS_PER_CATEGORY) {
      return Integer.SIZE - Integer.numberOfLeadingZeros(outputSize - 1);
    }
    return outputSize == 2 ? 1 : outputSize;
  }

  /** Returns for each row the value that one target encoding averages. */
  private double[] encodingTargets(int encoding) {
    double[] values = new double[rows];
    for (int i = 0; i < targets.length; i++) {
      int output = i % outputSize;
      boolean counts =
          outputSize > MAX_ENCODINGS_PER_CATEGORY
              ? (output >> encoding & 1) == 1
              : output == encoding;
      values[i / outputSize] += counts ? targets[i] : 0;
    }
    return values;
  }

  private void addTargetEncodings(OneHotDetector.Category category, OneHotDetector detector) {
    int[] values = detector.valuesOf(category, rows);
    for (int index = 0; index < encodingsPerCategory(); index++) {
      TargetEncoding encoding =
          new TargetEncoding(
              category.first(), category.end() - category.first(), values, encodingTargets(index));
      for (int row = 0; row < rows; row++) {
        cells[row * width + plainInputs.length + encodings.size()] = encoding.ofRow(row);
      }
      encodings.add(encoding);
    }
  }

  int rows() {
    return rows;
  }

  int width() {
    return width;
  }

  /** Returns empty if it was stopped. */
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

  /** Returns the targets with the shape (row, output). */
  float[] targets() {
    return targets;
  }

  /** Returns the mean of a function of the targets. */
  double meanOf(DoubleUnaryOperator function) {
    return IntStream.range(0, targets.length)
        .mapToDouble(i -> targets[i])
        .map(function)
        .average()
        .orElseThrow();
  }

  int classOf(int row) {
    return Vectors.argMax(targets, row * outputSize, outputSize);
  }

  int[] classCounts() {
    int[] counts = new int[outputSize];
    for (int row = 0; row < rows; row++) {
      counts[classOf(row)]++;
    }
    return counts;
  }

  List<TargetEncoding> encodings() {
    return encodings;
  }

  /** Returns the index that a column has among the inputs of a {@link TreeEnsemble}. */
  int inputOf(int column) {
    return column < plainInputs.length
        ? plainInputs[column]
        : inputSize + column - plainInputs.length;
  }
}
