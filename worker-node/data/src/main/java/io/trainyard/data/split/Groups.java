package io.trainyard.data.split;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.staging.StagedPool;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Groups of items as an array that names, for each item, the first item of its group. */
public final class Groups {
  private Groups() {}

  public static int[] single(int items) {
    return IntStream.range(0, items).toArray();
  }

  public static int[] byKey(long[] keys) {
    int[] slots = new int[Integer.highestOneBit(3 * keys.length + 1)];
    int[] groups = new int[keys.length];
    for (int item = 0; item < keys.length; item++) {
      int slot = (int) SeedMixer.mix(keys[item]) & (slots.length - 1);
      while (slots[slot] != 0 && keys[slots[slot] - 1] != keys[item]) {
        slot = (slot + 1) & (slots.length - 1);
      }
      if (slots[slot] == 0) {
        slots[slot] = item + 1;
      }
      groups[item] = slots[slot] - 1;
    }
    return groups;
  }

  /**
   * Joins related items with equal ones, unless that leaves fewer than half of the groups: a flat
   * window or a row of zeros that many have would chain them all together.
   */
  public static int[] joinedUnlessChained(int[] related, int[] equal) {
    int[] joined = joined(related, equal);
    return Shares.isHalfOrMore(count(joined), count(related)) ? joined : related;
  }

  /** Items are a group if a chain of groups of either kind connects them. */
  public static int[] joined(int[] some, int[] others) {
    return linked(some.length, item -> IntStream.of(some[item], others[item]));
  }

  /** Items are a group if a chain of links connects them. */
  public static int[] linked(int items, IntFunction<IntStream> linksOf) {
    int[] groups = single(items);
    for (int item = 0; item < items; item++) {
      for (int link : linksOf.apply(item).toArray()) {
        int own = root(groups, item);
        int other = root(groups, link);
        groups[Math.max(own, other)] = Math.min(own, other);
      }
    }
    Arrays.setAll(groups, item -> root(groups, item));
    return groups;
  }

  public static int count(int[] groups) {
    return count(groups, groups.length);
  }

  public static boolean areSingle(int[] groups) {
    return count(groups) == groups.length;
  }

  /** The number of groups among the first items. */
  public static int count(int[] groups, int items) {
    return (int) IntStream.range(0, items).filter(item -> groups[item] == item).count();
  }

  /** Warns if items of a given test set have ids that items of other splits have, too. */
  public static Optional<DataWarning> tested(StagedPool pool, int[] ids, String column)
      throws IOException {
    int[] known =
        IntStream.range(pool.firstTest(), pool.size())
            .filter(item -> ids[item] < pool.firstTest())
            .toArray();
    if (known.length == 0) {
      return Optional.empty();
    }
    ItemOrigin example = pool.origin(known[0]);
    String place =
        Words.printable(example.file()) + (example.line() == 0 ? "" : ":" + example.line());
    return Optional.of(
        DataWarning.of(
            ImportNote.IDS_TESTED,
            Map.of(),
            known.length,
            pool.size() - pool.firstTest(),
            Words.printable(column),
            place));
  }

  /** The number of items of each group, at its first item; 0 at the others. */
  public static int[] sizes(int[] groups) {
    int[] sizes = new int[groups.length];
    Arrays.stream(groups).forEach(group -> sizes[group]++);
    return sizes;
  }

  /** Returns each value's rank, which is less than their count. Equal values share a rank. */
  public static int[] ranks(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return Arrays.stream(values).mapToInt(value -> Arrays.binarySearch(sorted, value)).toArray();
  }

  private static int root(int[] parents, int item) {
    int at = item;
    while (parents[at] != at) {
      parents[at] = parents[parents[at]];
      at = parents[at];
    }
    return at;
  }
}
