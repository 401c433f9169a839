package io.trainyard.engine.assessment;

import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.ItemPosition;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The mean embedding of each class, as a second opinion on doubtful labels. A head takes on the
 * wrong labels that it learns and passes them on to similar pictures; a mean hardly moves.
 */
final class ClassCentroids {

  private static final int MAX_ITEMS = 20_000;

  private final double[][] sums;
  private final int[] counts;
  private final double[] total;
  private int items;

  private ClassCentroids(int classes, int size) {
    this.sums = new double[classes][size];
    this.counts = new int[classes];
    this.total = new double[size];
  }

  /** Orders doubtful answers by their rank in the given list plus twice that by the centres. */
  static List<ScoredPrediction> reorder(FinishedTraining training, List<ScoredPrediction> doubtful)
      throws IOException {
    AssessmentItemReader scan = new AssessmentItemReader(training);
    int classes = training.job().layout().target().classCount();
    long work = (long) doubtful.size() * classes * scan.itemSize();
    if (!training.provenance().kind().hasClassCentroids(training.job().layout().itemShape())
        || classes < 2
        || work == 0
        || work > training.distanceBudget()
        || doubtful.size() > scan.maxItemsInMemory()) {
      return doubtful;
    }
    Map<ItemPosition, AssessmentItemReader.Item> suspects =
        scan.readAt(doubtful.stream().map(ScoredPrediction::position).toList());
    ClassCentroids centres = new ClassCentroids(classes, scan.itemSize());
    for (Split split : Split.values()) {
      scan.readFirst(
          split,
          MAX_ITEMS,
          batch ->
              batch.stream()
                  .filter(item -> !suspects.containsKey(item.position()))
                  .forEach(centres::add));
    }
    double[] fits =
        doubtful.stream()
            .mapToDouble(
                answer -> centres.fit(Objects.requireNonNull(suspects.get(answer.position()))))
            .toArray();
    return IntStream.range(0, fits.length)
        .boxed()
        .sorted(byBothRanks(fits))
        .map(doubtful::get)
        .toList();
  }

  private static Comparator<Integer> byBothRanks(double[] fits) {
    List<Integer> byFit =
        IntStream.range(0, fits.length)
            .boxed()
            .sorted(Comparator.comparingDouble(i -> fits[i]))
            .toList();
    int[] both = new int[fits.length];
    for (int rank = 0; rank < both.length; rank++) {
      both[byFit.get(rank)] = 2 * rank + byFit.get(rank);
    }
    return Comparator.comparingInt(i -> both[i]);
  }

  private void add(AssessmentItemReader.Item item) {
    items++;
    counts[item.classIndex()]++;
    for (int i = 0; i < total.length; i++) {
      sums[item.classIndex()][i] += item.features()[i];
      total[i] += item.features()[i];
    }
  }

  /** How much more the item is like its own class than like any other. */
  private double fit(AssessmentItemReader.Item item) {
    return cosine(item, item.classIndex())
        - IntStream.range(0, counts.length)
            .filter(other -> other != item.classIndex())
            .mapToDouble(other -> cosine(item, other))
            .max()
            .orElseThrow();
  }

  /** Seen from the mean of all items; 0 for a class without a centre. */
  private double cosine(AssessmentItemReader.Item item, int label) {
    double product = 0;
    double ofItem = 0;
    double ofCentre = 0;
    for (int i = 0; counts[label] > 0 && i < total.length; i++) {
      double number = item.features()[i] - total[i] / items;
      double centre = sums[label][i] / counts[label] - total[i] / items;
      product += number * centre;
      ofItem += number * number;
      ofCentre += centre * centre;
    }
    return product == 0 ? 0 : product / Math.sqrt(ofItem * ofCentre);
  }
}
