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

  private ClassCentroids(int classCount, int size) {
    this.sums = new double[classCount][size];
    this.counts = new int[classCount];
    this.total = new double[size];
  }

  /** Orders doubtful answers by their rank in the given list plus twice that by the centres. */
  static List<ScoredPrediction> reorder(FinishedTraining training, List<ScoredPrediction> doubtful)
      throws IOException {
    AssessmentItemReader reader = new AssessmentItemReader(training);
    int classCount = training.job().layout().target().classCount();
    long work = (long) doubtful.size() * classCount * reader.itemSize();
    if (!training.provenance().kind().hasClassCentroids(training.job().layout().itemShape())
        || classCount < 2
        || work == 0
        || work > training.distanceBudget()
        || doubtful.size() > reader.maxItemsInMemory()) {
      return doubtful;
    }
    Map<ItemPosition, AssessmentItemReader.Item> suspects =
        reader.readAt(doubtful.stream().map(ScoredPrediction::position).toList());
    ClassCentroids centroids = new ClassCentroids(classCount, reader.itemSize());
    for (Split split : Split.values()) {
      reader.readFirst(
          split,
          MAX_ITEMS,
          batch ->
              batch.stream()
                  .filter(item -> !suspects.containsKey(item.position()))
                  .forEach(centroids::add));
    }
    double[] margins =
        doubtful.stream()
            .mapToDouble(
                prediction -> centroids.cosineMargin(Objects.requireNonNull(suspects.get(prediction.position()))))
            .toArray();
    return IntStream.range(0, margins.length)
        .boxed()
        .sorted(byBothRanks(margins))
        .map(doubtful::get)
        .toList();
  }

  private static Comparator<Integer> byBothRanks(double[] margins) {
    List<Integer> byMargin =
        IntStream.range(0, margins.length)
            .boxed()
            .sorted(Comparator.comparingDouble(i -> margins[i]))
            .toList();
    int[] combinedRanks = new int[margins.length];
    for (int rank = 0; rank < combinedRanks.length; rank++) {
      combinedRanks[byMargin.get(rank)] = 2 * rank + byMargin.get(rank);
    }
    return Comparator.comparingInt(i -> combinedRanks[i]);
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
  private double cosineMargin(AssessmentItemReader.Item item) {
    return cosine(item, item.classIndex())
        - IntStream.range(0, counts.length)
            .filter(other -> other != item.classIndex())
            .mapToDouble(other -> cosine(item, other))
            .max()
            .orElseThrow();
  }

  /** Seen from the mean of all items; 0 for a class without a centre. */
  private double cosine(AssessmentItemReader.Item item, int label) {
    double dotProduct = 0;
    double itemNormSquared = 0;
    double centroidNormSquared = 0;
    for (int i = 0; counts[label] > 0 && i < total.length; i++) {
      double feature = item.features()[i] - total[i] / items;
      double centroid = sums[label][i] / counts[label] - total[i] / items;
      dotProduct += feature * centroid;
      itemNormSquared += feature * feature;
      centroidNormSquared += centroid * centroid;
    }
    return dotProduct == 0 ? 0 : dotProduct / Math.sqrt(itemNormSquared * centroidNormSquared);
  }
}
