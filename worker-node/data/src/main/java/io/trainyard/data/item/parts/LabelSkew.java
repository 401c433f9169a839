package io.trainyard.data.item.parts;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.ItemSelector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Finds data whose parts are no fair samples, because it is sorted by its label, or because a new
 * version has added one class. An import mixes the classes, so this is rare.
 */
public final class LabelSkew {
  private static final int SAMPLE_ITEMS = 512;

  /** The Kolmogorov-Smirnov distance that is tolerated beyond chance. */
  private static final double MAX_DISTANCE = 0.1;

  /** Chance exceeds this number, divided by the root of the sample's size, in 1 of 1,500 parts. */
  private static final double CHANCE = 2;

  private LabelSkew() {}

  /** Returns whether the labels of any part are distributed otherwise than those of all. */
  public static boolean isSkewed(ItemSelector items, ItemParts parts) throws IOException {
    List<double[]> samples = new ArrayList<>();
    for (int part = 0; part < parts.count(); part++) {
      samples.add(sortedLabels(items, parts, part));
    }
    double[] all = samples.stream().flatMapToDouble(Arrays::stream).sorted().toArray();
    return samples.stream()
        .anyMatch(part -> distance(part, all) > MAX_DISTANCE + CHANCE / Math.sqrt(part.length));
  }

  private static double[] sortedLabels(ItemSelector items, ItemParts parts, int part)
      throws IOException {
    long size = parts.sizeOf(part);
    int count = (int) Math.min(SAMPLE_ITEMS, size);
    // Even distances would meet only one of several classes that take turns.
    SplittableRandom random = new SplittableRandom(part);
    int[] indices =
        IntStream.range(0, count)
            .map(i -> parts.firstOf(part) + (int) ((i * size + random.nextLong(size)) / count))
            .toArray();
    // A batch without features reads only the labels.
    Batch batch = new Batch(count, new int[0]);
    try (BatchLoader loader = items.select(indices)) {
      loader.next(batch);
    }
    return IntStream.range(0, count).mapToDouble(i -> batch.labelOf(i)[0]).sorted().toArray();
  }

  /** Returns the largest difference between the distribution functions of two sorted samples. */
  private static double distance(double[] first, double[] second) {
    double largest = 0;
    int i = 0;
    int j = 0;
    while (i < first.length && j < second.length) {
      double value = Math.min(first[i], second[j]);
      i = endOf(value, first, i);
      j = endOf(value, second, j);
      largest = Math.max(largest, Math.abs((double) i / first.length - (double) j / second.length));
    }
    return largest;
  }

  private static int endOf(double value, double[] sorted, int from) {
    int end = from;
    while (end < sorted.length && !(sorted[end] > value)) {
      end++;
    }
    return end;
  }
}
