package io.trainyard.data.copies;

import io.trainyard.data.threads.ComputeThreads;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Approximate nearest neighbours with random projection trees: each sketch is compared only with
 * those in its leaves. Immutable.
 */
final class NeighbourIndex {
  private static final int TREES = 10;
  private static final int LEAF = 64;

  /** Up to this many sketches, every pair is compared. */
  private static final int EXACT = 1000;

  private final Sketcher sketcher;
  private final List<float[]> sketches;

  /** For each tree and sketch, the sketches in its leaf. */
  private final List<int[][]> leaves;

  NeighbourIndex(Sketcher sketcher, List<float[]> sketches) throws IOException {
    this.sketcher = sketcher;
    this.sketches = sketches;
    List<float[]> places = sketches.stream().map(sketcher::place).toList();
    this.leaves =
        ComputeThreads.shared()
            .map(
                places.size() <= EXACT ? 1 : TREES,
                tree -> {
                  int[][] leafOf = new int[places.size()][];
                  divide(
                      IntStream.range(0, places.size()).toArray(),
                      places,
                      new SplittableRandom(tree),
                      leafOf);
                  return leafOf;
                });
  }

  /** Halves the members along the line between two of them. */
  private static void divide(
      int[] members, List<float[]> places, SplittableRandom random, int[][] leafOf) {
    if (members.length <= LEAF || places.size() <= EXACT) {
      Arrays.stream(members).forEach(member -> leafOf[member] = members);
      return;
    }
    float[] from = places.get(members[random.nextInt(members.length)]);
    float[] to = places.get(members[random.nextInt(members.length)]);
    int[] sorted =
        sortedBy(
            members,
            member ->
                UnitVectors.dot(places.get(member), to)
                    - UnitVectors.dot(places.get(member), from));
    divide(Arrays.copyOf(sorted, sorted.length / 2), places, random, leafOf);
    divide(Arrays.copyOfRange(sorted, sorted.length / 2, sorted.length), places, random, leafOf);
  }

  /** Returns at most {@code count} other sketches, the most similar first. */
  int[] nearest(int sketch, int count) {
    BitSet candidates = new BitSet(sketches.size());
    leaves.forEach(leafOf -> Arrays.stream(leafOf[sketch]).forEach(candidates::set));
    candidates.clear(sketch);
    int[] sorted =
        sortedBy(
            candidates.stream().toArray(),
            other -> -sketcher.similarity(sketches.get(sketch), sketches.get(other)));
    return Arrays.copyOf(sorted, Math.min(count, sorted.length));
  }

  /** Computes each key once, and sorts it together with its member in a long, to six decimals. */
  private static int[] sortedBy(int[] members, IntToDoubleFunction key) {
    long[] pairs = new long[members.length];
    Arrays.setAll(
        pairs, at -> (long) (1e6 * key.applyAsDouble(members[at])) << Integer.SIZE | members[at]);
    Arrays.sort(pairs);
    return Arrays.stream(pairs).mapToInt(pair -> (int) pair).toArray();
  }
}
