package io.trainyard.data.item.parts;

import io.trainyard.data.item.SeedMixer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Deals out the training items of a shared run. Each worker trains on the least used parts that it
 * has, so all items are used about equally often, as in epochs. The owner has every part and fills
 * the gaps. Together the helpers fetch about one copy of the data. Not thread-safe.
 */
public final class PartSchedule {
  /** A helper fetches a further part when all of its parts are so many passes ahead of the mean. */
  private static final double LEAD_TO_FETCH = 0.5;

  /** It waits for that part if a task would lead by more, because it would overfit its own. */
  private static final double MAX_LEAD = 1.5;

  /** A helper with this fraction of a part too little leaves the rest to the owner. */
  private static final double SHORTFALL = 0.15;

  /** More would commit a helper to parts before it is known how many helpers share them. */
  private static final int MAX_PENDING = 2;

  private final ItemParts parts;
  private final int minParts;
  private final long[] used;
  private long usedInAll;
  private final Map<String, List<Integer>> assigned = new HashMap<>();
  private final Map<String, Long> taskItems = new HashMap<>();

  /**
   * What a helper has in memory.
   *
   * @param capacity the number of parts for which it has room
   */
  public record Holding(List<Integer> parts, int capacity) {
    public static final Holding UNKNOWN = new Holding(List.of(), Integer.MAX_VALUE);
  }

  /**
   * @param minParts the parts that a batch must draw from to be a fair sample
   */
  public PartSchedule(ItemParts parts, int minParts) {
    this.parts = parts;
    this.minParts = Math.min(minParts, parts.count());
    this.used = new long[parts.count()];
  }

  public ItemParts parts() {
    return parts;
  }

  /**
   * Returns the parts that a helper should have, in the order in which it should fetch them.
   *
   * @param share its fraction of the run's work
   */
  public List<Integer> assign(String worker, Holding holding, double share) {
    List<Integer> own = assigned.computeIfAbsent(worker, id -> trainingParts(holding));
    long pending = own.stream().filter(part -> !holding.parts().contains(part)).count();
    if (pending == 0 && !own.isEmpty() && (lead(own) > LEAD_TO_FETCH || lacksItems(worker, own))) {
      addLeastUsed(worker, own, holding.capacity());
    }
    double fair = Math.min(holding.capacity(), Math.ceil(share * parts.count() - SHORTFALL));
    for (int room = MAX_PENDING - (int) pending; room > 0; room--) {
      boolean needed = own.size() < neededParts(holding);
      if (needed || own.size() < fair) {
        leastHeld(worker, own).filter(part -> needed || holders(part) == 0).ifPresent(own::add);
      }
    }
    return List.copyOf(own);
  }

  /** A helper that returns after a failure keeps what it has. */
  private List<Integer> trainingParts(Holding holding) {
    return new ArrayList<>(
        holding.parts().stream()
            .filter(part -> part < parts.count())
            .limit(holding.capacity())
            .toList());
  }

  /** The parts of a helper that has left go to the others. */
  public void remove(String worker) {
    assigned.remove(worker);
    taskItems.remove(worker);
  }

  /** Takes a helper's next items, or none if it must wait for more parts. */
  public List<PartSpan> take(String worker, Holding holding, int items) {
    List<Integer> ready =
        assigned.getOrDefault(worker, List.of()).stream()
            .filter(holding.parts()::contains)
            .toList();
    // A helper with little room can never have more at hand, as one of its parts is on the way.
    taskItems.put(worker, Math.min(items, Math.max(1L, holding.capacity() - 1) * parts.size()));
    boolean waits =
        ready.size() < Math.max(1, neededParts(holding) - 1) || lacksItems(worker, ready);
    return waits ? List.of() : take(ready, items);
  }

  /** Takes the owner's next items. */
  public List<PartSpan> take(int items) {
    return take(IntStream.range(0, parts.count()).boxed().toList(), items);
  }

  private List<PartSpan> take(List<Integer> from, int items) {
    PriorityQueue<Integer> leastUsed =
        new PriorityQueue<>(Comparator.comparingDouble(this::passes));
    leastUsed.addAll(from);
    int maxOfPart = 2 * items / Math.min(minParts, from.size()) + 1;
    Map<Integer, Integer> counts = new TreeMap<>();
    for (int item = 0; item < items; item++) {
      int part = leastUsed.remove();
      used[part]++;
      if (counts.merge(part, 1, Integer::sum) < maxOfPart) {
        leastUsed.add(part);
      }
    }
    usedInAll += items;
    List<PartSpan> spans = new ArrayList<>();
    counts.forEach((part, count) -> spans.add(new PartSpan(part, used[part] - count, count)));
    return spans;
  }

  /** Returns whether a task of this helper would take these parts beyond {@link #MAX_LEAD}. */
  private boolean lacksItems(String worker, List<Integer> own) {
    double limit = (double) usedInAll / parts.items() + MAX_LEAD;
    double items =
        own.stream()
            .mapToDouble(part -> Math.max(0, limit - passes(part)) * parts.sizeOf(part))
            .sum();
    return own.size() < parts.count() && items < taskItems.getOrDefault(worker, 0L);
  }

  private int neededParts(Holding holding) {
    return Math.min(minParts, holding.capacity());
  }

  /**
   * A helper without room gives up its most used part. The hash keeps it from collecting
   * neighbouring parts, which have the same class in sorted data.
   */
  private void addLeastUsed(String worker, List<Integer> own, int capacity) {
    Optional<Integer> next =
        othersThan(own)
            .min(
                Comparator.comparingLong((Integer part) -> Math.round(passes(part)) + holders(part))
                    .thenComparingLong(part -> SeedMixer.mix(worker.hashCode(), part)));
    if (next.isPresent() && own.size() >= capacity) {
      own.remove(/* element */ Collections.max(own, Comparator.comparingDouble(this::passes)));
    }
    next.ifPresent(own::add);
  }

  /** The hash gives a computer much the same parts in the next run, when it has cached them. */
  private Optional<Integer> leastHeld(String worker, List<Integer> own) {
    return othersThan(own)
        .min(
            Comparator.comparingLong(this::holders)
                .thenComparingLong(part -> SeedMixer.mix(worker.hashCode(), part)));
  }

  private Stream<Integer> othersThan(List<Integer> own) {
    return IntStream.range(0, parts.count()).boxed().filter(part -> !own.contains(part));
  }

  private long holders(int part) {
    return assigned.values().stream().filter(own -> own.contains(part)).count();
  }

  /** Returns by how many passes the least used of these parts is ahead of the mean. */
  private double lead(List<Integer> own) {
    return own.stream().mapToDouble(this::passes).min().orElseThrow()
        - (double) usedInAll / parts.items();
  }

  private double passes(int part) {
    return (double) used[part] / parts.sizeOf(part);
  }
}
