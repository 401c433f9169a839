package io.trainyard.engine.assessment;

import io.trainyard.contract.score.ColumnImportance;
import io.trainyard.engine.kind.ModelKind.InputRange;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.ParallelInference;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.ScoredPrediction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Measures the importance of a table's columns by shuffling each among held-out rows (Breiman,
 * 2001).
 */
final class PermutationImportance {

  private static final int MIN_ROWS = 10;
  private static final int MAX_ROWS = 1000;
  private static final int MAX_REPEATS = 5;
  private static final int MAX_REPORTED_COLUMNS = 100;

  private final FinishedTraining training;
  private final ItemPredictor predictor;
  private final List<ItemPredictor> foldPredictors;
  private final List<AssessmentItemReader.Item> rows;
  private final int repeats;

  /** The indices of the rows, grouped by the networks that were not trained on them. */
  private final Map<List<Network>, List<Integer>> rowsByNetworks = new LinkedHashMap<>();

  private PermutationImportance(
      FinishedTraining training,
      ItemPredictor predictor,
      List<HeldOutPrediction> sample,
      int repeats)
      throws IOException {
    List<ItemPosition> positions = sample.stream().map(HeldOutPrediction::position).toList();
    this.training = training;
    this.predictor = predictor;
    this.rows =
        positions.stream().map(new AssessmentItemReader(training).readAt(positions)::get).toList();
    this.repeats = repeats;
    List<Network> all = training.model().networks();
    for (int row = 0; row < sample.size(); row++) {
      HeldOutPrediction prediction = sample.get(row);
      List<Network> networks =
          training.job().isUnseenByAllNetworks(prediction.split())
              ? all
              : List.of(all.get(prediction.fold()));
      rowsByNetworks.computeIfAbsent(networks, key -> new ArrayList<>()).add(row);
    }
    boolean folds = rowsByNetworks.size() > 1;
    this.foldPredictors =
        Stream.generate(() -> new ItemPredictor(training, () -> {}))
            .limit(folds ? rowsByNetworks.size() : 0)
            .toList();
  }

  /**
   * Returns the columns, the most important first. The list is empty for pictures, for a single
   * column, and for a table that is too wide for the budget.
   */
  static List<ColumnImportance> of(FinishedTraining training, ItemPredictor predictor)
      throws IOException {
    AssessmentItemReader reader = new AssessmentItemReader(training);
    List<InputRange> columns = training.provenance().kind().inputRanges(reader.itemSize());
    long affordable = training.forwardPassBudget() / 2 / (columns.size() + 1);
    List<HeldOutPrediction> sample =
        sample(training, Math.min(affordable, Math.min(MAX_ROWS, reader.maxItemsInMemory())));
    if (columns.size() < 2 || sample.size() < MIN_ROWS) {
      return List.of();
    }
    int repeats = (int) Math.min(MAX_REPEATS, Math.min(MAX_ROWS, affordable) / sample.size());
    PermutationImportance permutation =
        new PermutationImportance(training, predictor, sample, repeats);
    double[] unshuffled = permutation.errors(permutation.rows::get);
    return columns.stream()
        .map(column -> permutation.importance(column, unshuffled))
        .sorted(Comparator.comparingDouble(ColumnImportance::loss).reversed())
        .limit(MAX_REPORTED_COLUMNS)
        .toList();
  }

  /**
   * Samples the first rows of the splits. With folds, it prefers out-of-fold rows, because a test
   * row would cost a forward pass through every network.
   */
  private static List<HeldOutPrediction> sample(FinishedTraining training, long maxRows) {
    List<HeldOutPrediction> outOfFold =
        training.heldOut().stream()
            .filter(prediction -> !training.job().isUnseenByAllNetworks(prediction.split()))
            .toList();
    boolean outOfFoldOnly = training.hasFolds() && !outOfFold.isEmpty();
    return (outOfFoldOnly ? outOfFold : training.heldOut())
        .stream()
            .sorted(
                Comparator.comparingLong(HeldOutPrediction::index)
                    .thenComparing(HeldOutPrediction::split))
            .limit(outOfFoldOnly ? maxRows : maxRows / training.model().networks().size())
            .toList();
  }

  private ColumnImportance importance(InputRange column, double[] unshuffled) {
    double[] errorIncrease = new double[rows.size()];
    for (int repeat = 0; repeat < repeats; repeat++) {
      List<AssessmentItemReader.Item> donors = new ArrayList<>(rows);
      Collections.shuffle(donors, new Random(repeat));
      double[] errors = errors(row -> withCell(rows.get(row), column, donors.get(row)));
      Arrays.setAll(
          errorIncrease, row -> errorIncrease[row] + (errors[row] - unshuffled[row]) / repeats);
    }
    SampleMean loss = SampleMean.of(Arrays.stream(errorIncrease));
    return new ColumnImportance(column.name(), loss.value(), 2 * loss.standardError());
  }

  private static AssessmentItemReader.Item withCell(
      AssessmentItemReader.Item row, InputRange column, AssessmentItemReader.Item donor) {
    float[] numbers = row.features().clone();
    System.arraycopy(
        donor.features(), column.from(), numbers, column.from(), column.to() - column.from());
    return new AssessmentItemReader.Item(row.position(), row.label(), numbers);
  }

  private double[] errors(IntFunction<AssessmentItemReader.Item> row) {
    double[] errors = new double[rows.size()];
    List<List<Network>> groups = List.copyOf(rowsByNetworks.keySet());
    List<List<Integer>> numbers = List.copyOf(rowsByNetworks.values());
    List<List<ScoredPrediction>> scored =
        score(groups, group -> numbers.get(group).stream().map(row::apply).toList());
    for (int group = 0; group < groups.size(); group++) {
      for (int i = 0; i < numbers.get(group).size(); i++) {
        errors[numbers.get(group).get(i)] = scored.get(group).get(i).error();
      }
    }
    return errors;
  }

  /** There is either one group with all networks, or one group for each fold. */
  private List<List<ScoredPrediction>> score(
      List<List<Network>> groups, IntFunction<List<AssessmentItemReader.Item>> items) {
    if (foldPredictors.isEmpty()) {
      return List.of(predictor.score(groups.get(0), items.apply(0)));
    }
    training.cancelCheck().run();
    return ParallelInference.map(
        groups.stream().map(networks -> networks.get(0)).toList(),
        fold -> foldPredictors.get(fold).score(groups.get(fold), items.apply(fold)));
  }
}
