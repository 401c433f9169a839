package io.trainyard.engine.assessment;

import io.trainyard.data.item.Split;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.vectors.Points;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The k training items that are nearest to one item, by the Euclidean distance of the network's
 * inputs. It is not thread-safe.
 */
final class NearestNeighbours {

  private final AssessmentItemReader.Item item;
  private final int k;
  private final List<Neighbour> nearest = new ArrayList<>();

  @SuppressWarnings("ArrayRecordComponent") // Neighbours are never compared.
  record Neighbour(ItemPosition position, double[] label, float squaredDistance) {}

  private NearestNeighbours(AssessmentItemReader.Item item, int k) {
    this.item = item;
    this.k = k;
  }

  /**
   * Searches the training items in one pass, or as many as the budget allows. It skips the items in
   * an item's own group, and so also the item itself.
   */
  static List<NearestNeighbours> of(
      FinishedTraining training, List<AssessmentItemReader.Item> items, int k) throws IOException {
    AssessmentItemReader reader = new AssessmentItemReader(training);
    List<NearestNeighbours> all =
        items.stream().map(item -> new NearestNeighbours(item, k)).toList();
    int[] groups = items.stream().mapToInt(item -> training.groupOf(item.position())).toArray();
    long remainingItems =
        items.isEmpty() ? 0 : training.distanceBudget() / reader.itemSize() / items.size();
    for (Split split : training.job().trainedSplits()) {
      reader.readFirst(split, remainingItems, batch -> offer(training, batch, all, groups));
      remainingItems -= training.job().split(split).items();
    }
    return all;
  }

  /**
   * Each item sees the candidates in their stored order, so the result does not depend on threads.
   */
  private static void offer(
      FinishedTraining training,
      List<AssessmentItemReader.Item> others,
      List<NearestNeighbours> all,
      int[] groups) {
    int[] otherGroups =
        others.stream().mapToInt(other -> training.groupOf(other.position())).toArray();
    Points points = new Points(others.stream().map(AssessmentItemReader.Item::features).toList());
    ComputeThreads.shared()
        .forEach(
            groups.length,
            i -> {
              NearestNeighbours neighbours = all.get(i);
              float[] distances = points.squaredDistances(neighbours.item.features());
              for (int other = 0; other < otherGroups.length; other++) {
                if (otherGroups[other] != groups[i]) {
                  neighbours.offer(others.get(other), distances[other]);
                }
              }
            });
  }

  AssessmentItemReader.Item item() {
    return item;
  }

  /** Returns the neighbours, the nearest first. */
  List<Neighbour> nearest() {
    return nearest;
  }

  private void offer(AssessmentItemReader.Item other, float distance) {
    int rank = nearest.size();
    while (rank > 0 && distance < nearest.get(rank - 1).squaredDistance()) {
      rank--;
    }
    if (rank < k) {
      nearest.add(rank, new Neighbour(other.position(), other.label(), distance));
      nearest.subList(Math.min(k, nearest.size()), nearest.size()).clear();
    }
  }
}
