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
  private final int wanted;
  private final List<Neighbour> nearest = new ArrayList<>();

  /** A learned item with its stored label. */
  @SuppressWarnings("ArrayRecordComponent") // Neighbours are never compared.
  record Neighbour(ItemPosition position, double[] label, float squaredDistance) {}

  private NearestNeighbours(AssessmentItemReader.Item item, int wanted) {
    this.item = item;
    this.wanted = wanted;
  }

  /**
   * Searches the learned items once, or as many of them as the allowed work covers. Leaves out the
   * group of an item, and with it the item itself.
   */
  static List<NearestNeighbours> of(FinishedTraining training, List<AssessmentItemReader.Item> items, int wanted)
      throws IOException {
    AssessmentItemReader scan = new AssessmentItemReader(training);
    List<NearestNeighbours> all = items.stream().map(item -> new NearestNeighbours(item, wanted)).toList();
    int[] groups = items.stream().mapToInt(item -> training.groupOf(item.position())).toArray();
    long left = items.isEmpty() ? 0 : training.distanceBudget() / scan.itemSize() / items.size();
    for (Split split : training.job().trainedSplits()) {
      scan.readFirst(split, left, batch -> offer(training, batch, all, groups));
      left -= training.job().split(split).items();
    }
    return all;
  }

  /** Each item sees the others in their order, on whichever thread. */
  private static void offer(
      FinishedTraining training, List<AssessmentItemReader.Item> others, List<NearestNeighbours> all, int[] groups) {
    int[] theirs = others.stream().mapToInt(other -> training.groupOf(other.position())).toArray();
    Points points = new Points(others.stream().map(AssessmentItemReader.Item::features).toList());
    ComputeThreads.shared()
        .forEach(
            groups.length,
            i -> {
              NearestNeighbours own = all.get(i);
              float[] distances = points.squaredDistances(own.item.features());
              for (int other = 0; other < theirs.length; other++) {
                if (theirs[other] != groups[i]) {
                  own.offer(others.get(other), distances[other]);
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
    int at = nearest.size();
    while (at > 0 && distance < nearest.get(at - 1).squaredDistance()) {
      at--;
    }
    if (at < wanted) {
      nearest.add(at, new Neighbour(other.position(), other.label(), distance));
      nearest.subList(Math.min(wanted, nearest.size()), nearest.size()).clear();
    }
  }
}
