package io.trainyard.data.item;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;

/** Cuts items into parts, such as splits or folds, without cutting a group. */
public final class Partition {
  private static final int MAX_RANK_STRATA = 1000;

  /** The weight of a part's missing items, relative to that of its missing items of a stratum. */
  private static final double SIZE_WEIGHT = 0.25;

  private final GroupMembers members;
  private final double[] shares;
  private final byte[] parts;
  private final int[] sizes;

  /**
   * @param groups for each item, a number from 0
   * @param shares the fraction of each of at most 127 parts; they add up to 1
   */
  public Partition(int[] groups, double... shares) {
    this.members = new GroupMembers(groups);
    this.shares = shares.clone();
    this.parts = new byte[groups.length];
    this.sizes = new int[shares.length];
  }

  /** Puts items with neighbouring label values into one stratum, at least {@code size} in each. */
  public static int[] strataByRank(int[] levels, int size) {
    GroupMembers ascending = new GroupMembers(levels);
    int width = Math.max(size, levels.length / MAX_RANK_STRATA);
    int[] strata = new int[levels.length];
    for (int rank = 0; rank < levels.length; rank++) {
      strata[ascending.itemAt(rank)] = rank / width;
    }
    return strata;
  }

  /**
   * Returns the part of each item. The groups with the lowest numbers are the first part, and so
   * on. No part is empty if there are enough groups.
   */
  public byte[] inOrder() {
    int[] groups = members.groups().toArray();
    int part = 0;
    double end = shares[0] * parts.length;
    long placed = 0;
    for (int i = 0; i < groups.length; i++) {
      int size = members.size(groups[i]);
      boolean needed = groups.length - i < shares.length - part;
      if (part + 1 < shares.length && i > 0 && (needed || placed + size / 2.0 > end)) {
        end += shares[++part] * parts.length;
      }
      put(groups[i], part);
      placed += size;
    }
    return parts;
  }

  /**
   * Returns the part of each item, such that each part has its share of each stratum. No part is
   * empty if there are enough groups besides those that are served first.
   *
   * @param strata for each item, its class or the result of {@link #strataByRank}
   * @param servedFirst so many parts get an item of each stratum in turn, whatever their shares
   */
  public byte[] stratified(int[] strata, int servedFirst, long seed) {
    Dealer dealer = new Dealer(strata);
    int[] groups = dealingOrder(strata, seed);
    for (int i = 0; i < groups.length; i++) {
      dealer.deal(groups[i], servedFirst, groups.length - i);
    }
    return parts;
  }

  /**
   * Small groups come last, because they can even out what large ones leave. Groups of a similar
   * size come stratum by stratum, so that the next stratum makes up for what one cannot share
   * evenly.
   */
  private int[] dealingOrder(int[] strata, long seed) {
    int[] groups = members.groups().toArray();
    Shuffle.shuffle(groups, new SplittableRandom(seed));
    groups = sorted(groups, group -> strata[members.item(group, 0)]);
    return sorted(groups, group -> Integer.numberOfLeadingZeros(members.size(group)));
  }

  /** Sorts stably and in linear time. */
  private static int[] sorted(int[] groups, IntUnaryOperator key) {
    int[] order = Arrays.stream(groups).map(key).toArray();
    GroupMembers byKey = new GroupMembers(order);
    Arrays.setAll(order, i -> groups[byKey.itemAt(i)]);
    return order;
  }

  private void put(int group, int part) {
    for (int rank = 0; rank < members.size(group); rank++) {
      parts[members.item(group, rank)] = (byte) part;
    }
    sizes[part] += members.size(group);
  }

  /** Gives each group to the part that is farthest behind its share. */
  private final class Dealer {
    private final int[] strata;
    private final int[] dealt;
    private final int[][] filled;
    private int dealtItems;

    Dealer(int[] strata) {
      this.strata = strata;
      this.dealt = new int[Arrays.stream(strata).max().orElse(0) + 1];
      this.filled = new int[shares.length][dealt.length];
    }

    void deal(int group, int servedFirst, int groupsLeft) {
      count(group, dealt);
      dealtItems += members.size(group);
      int part = 0;
      while (part < servedFirst && !claims(part, group)) {
        part++;
      }
      if (part == servedFirst) {
        // The first part may still claim a group of each other stratum.
        int free = groupsLeft - (servedFirst > 0 ? dealt.length - 1 : 0);
        part = farthestBehind(group, free <= shares.length && Math.max(1, free) <= emptyParts());
      }
      count(group, filled[part]);
      put(group, part);
    }

    /** Only the first part takes a group of any size for the sake of a stratum. */
    private boolean claims(int part, int group) {
      int size = members.size(group);
      boolean fits = part == 0 || size == 1 || 2 * size <= shares[part] * parts.length;
      for (int rank = 0; fits && rank < size; rank++) {
        if (filled[part][strata[members.item(group, rank)]] == 0) {
          return true;
        }
      }
      return false;
    }

    private int farthestBehind(int group, boolean onlyEmpty) {
      int best = 0;
      double most = Double.NEGATIVE_INFINITY;
      for (int part = 0; part < shares.length; part++) {
        double lack = lack(part, group);
        if ((!onlyEmpty || sizes[part] == 0) && lack > most) {
          best = part;
          most = lack;
        }
      }
      return best;
    }

    private double lack(int part, int group) {
      double ofStrata = 0;
      for (int rank = 0; rank < members.size(group); rank++) {
        int stratum = strata[members.item(group, rank)];
        ofStrata += shares[part] * dealt[stratum] - filled[part][stratum];
      }
      return ofStrata / members.size(group)
          + SIZE_WEIGHT * (shares[part] * dealtItems - sizes[part]);
    }

    private void count(int group, int[] byStratum) {
      for (int rank = 0; rank < members.size(group); rank++) {
        byStratum[strata[members.item(group, rank)]]++;
      }
    }

    private long emptyParts() {
      return Arrays.stream(sizes).filter(size -> size == 0).count();
    }
  }
}
