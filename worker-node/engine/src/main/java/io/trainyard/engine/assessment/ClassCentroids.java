package io.trainyard.engine.assessment;

import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.ScoredPrediction;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The mean embedding of each class, which gives a second opinion on doubtful labels. A head fits
 * the wrong labels that it is trained on and repeats them for similar items, whereas a mean hardly
 * moves.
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

  /**
   * Sorts doubtful labels by their rank in the given list plus twice their rank by the centroids.
   */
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
            .mapToDouble(prediction ->
                centroids.cosineMargin(Objects.requireNonNull(suspects.get(prediction.position()))))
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

  /**
   * Returns the similarity to the item's own class minus the highest similarity to another class.
   */
  private double cosineMargin(AssessmentItemReader.Item item) {
    return cosine(item, item.classIndex())
        - IntStream.range(0, counts.length)
            .filter(other -> other != item.classIndex())
            .mapToDouble(other -> cosine(item, other))
            .max()
            .orElseThrow();
  }

  /**
   * Returns the cosine similarity after subtracting the mean of all items, or 0 for an empty class.
   */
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
