package io.trainyard.data.item.parts;

import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.ItemSelector;
import java.util.List;

/**
 * The parts of a dataset that a helper has at hand. Only their items can be selected. One thread
 * uses it.
 */
public interface PartStore extends ItemSelector {
  /** Fetches the missing ones of these parts in the background, in order, and frees all others. */
  void hold(List<Integer> parts);

  /** Returns what has arrived. It throws if a fetch has failed. */
  PartSchedule.Holding holding();

  /** Returns a store that has all items already, so that each part arrives at once. */
  static PartStore of(ItemSelector all) {
    return new PartStore() {
      private List<Integer> held = List.of();

      @Override
      public void hold(List<Integer> parts) {
        held = List.copyOf(parts);
      }

      @Override
      public PartSchedule.Holding holding() {
        return new PartSchedule.Holding(held, Integer.MAX_VALUE);
      }

      @Override
      public BatchLoader select(int[] indices) {
        return all.select(indices);
      }
    };
  }
}
