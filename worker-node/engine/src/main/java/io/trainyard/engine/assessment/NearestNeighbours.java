package io.trainyard.engine.assessment;

import io.trainyard.data.item.Split;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.vectors.Points;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The nearest learned items of one item, by the distance of the network's inputs. Not thread-safe.
 */
final class NearestNeighbours {

  private final AssessmentItemReader.Item item;
  private final int k;
  private final List<Neighbour> nearest = new ArrayList<>();

  /** A learned item with its stored label. */
  @SuppressWarnings("ArrayRecordComponent") // Neighbours are never compared.
  record Neighbour(ItemPosition position, double[] label, float squaredDistance) {}

  private NearestNeighbours(AssessmentItemReader.Item item, int k) {
    this.item = item;
    this.k = k;
  }

  /**
   * Searches the learned items once, or as many of them as the allowed work covers. Leaves out the
   * group of an item, and with it the item itself.
   */
  static List<NearestNeighbours> of(FinishedTraining training, List<AssessmentItemReader.Item> items, int k)
      throws IOException {
    AssessmentItemReader reader = new AssessmentItemReader(training);
    List<NearestNeighbours> all = items.stream().map(item -> new NearestNeighbours(item, k)).toList();
    int[] groups = items.stream().mapToInt(item -> training.groupOf(item.position())).toArray();
    long remainingItems = items.isEmpty() ? 0 : training.distanceBudget() / reader.itemSize() / items.size();
    for (Split split : training.job().trainedSplits()) {
      reader.readFirst(split, remainingItems, batch -> offer(training, batch, all, groups));
      remainingItems -= training.job().split(split).items();
    }
    return all;
  }

  /** Each item sees the others in their order, on whichever thread. */
  private static void offer(
      FinishedTraining training, List<AssessmentItemReader.Item> others, List<NearestNeighbours> all, int[] groups) {
    int[] otherGroups = others.stream().mapToInt(other -> training.groupOf(other.position())).toArray();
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

  /** The nearest first. */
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
