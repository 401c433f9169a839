package io.trainyard.desktop.shared.change;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The items of a gallery. Use it on the JavaFX thread. */
interface ItemSource {
  int size();

  /** Whether items may have answers, even if the first ones have none. */
  default boolean answered() {
    return false;
  }

  /** Returns nothing while the item is still loading. */
  Optional<ListedItem> at(int index);

  /** Passes on the items at these indices, which may have to be loaded first. */
  default void review(BitSet chosen, Consumer<List<Review>> then) {
    then.accept(chosen.stream().mapToObj(at -> at(at).orElseThrow().review()).toList());
  }

  record Loaded(List<ListedItem> items) implements ItemSource {
    @Override
    public int size() {
      return items.size();
    }

    @Override
    public Optional<ListedItem> at(int index) {
      return Optional.of(items.get(index));
    }
  }
}
