package io.trainyard.data.item;

import java.util.Arrays;
import java.util.stream.IntStream;

/** The items of each group. Groups are numbered from 0; a number may have no items. */
public final class GroupMembers {
  private final int[] starts;
  private final int[] items;

  public GroupMembers(int[] groups) {
    starts = new int[Arrays.stream(groups).max().orElse(-1) + 2];
    items = new int[groups.length];
    for (int group : groups) {
      starts[group]++;
    }
    for (int group = 1; group < starts.length; group++) {
      starts[group] += starts[group - 1];
    }
    for (int item = groups.length - 1; item >= 0; item--) {
      items[--starts[groups[item]]] = item;
    }
  }

  public IntStream groups() {
    return IntStream.range(0, starts.length - 1).filter(group -> size(group) > 0);
  }

  public int size(int group) {
    return starts[group + 1] - starts[group];
  }

  /** Returns an item of a group. A higher rank gives a higher item. */
  public int item(int group, int rank) {
    return items[starts[group] + rank];
  }

  /** The items of all groups, group by group. */
  public int itemAt(int position) {
    return items[position];
  }
}
