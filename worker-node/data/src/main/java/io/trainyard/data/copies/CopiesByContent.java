package io.trainyard.data.copies;

import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.split.Groups;
import io.trainyard.data.threads.ComputeThreads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.apache.commons.io.function.IOFunction;

/**
 * Finds items that are far closer to each other than to the rest of their class (Lowe's ratio
 * test). Where all items look alike, none stands out like that. docs/decisions/0045-near-copies.md
 * has the reasons for the values.
 */
record CopiesByContent(int size, IOFunction<Integer, ByteBuffer> content, Sketcher sketcher) {
  static final int MAX_COPIES = 20;
  private static final int CANDIDATES = 32;

  /** A larger class is searched in parts, which limits the memory. */
  private static final int MAX_ITEMS_AT_ONCE = 50_000;

  /**
   * The distance (1 - similarity) of the farthest copy, and the one that compression alone causes.
   */
  private static final double FARTHEST = 0.3;

  private static final double NOISE = 0.002;

  /** A copy is certain or likely below these ratios of its distance to that of the next item. */
  private static final double CERTAIN = 0.2;

  private static final double LIKELY = 0.5;

  /** In clean data, a few percent of the items have a likely copy by chance. */
  private static final double SHARE_BEYOND_CHANCE = 0.1;

  /** The neighbours that one item takes for its copies; they need not agree. */
  private record Copies(List<Integer> certain, List<Integer> likely) {}

  /** Takes the items of each class, and returns groups as {@link Groups} describes them. */
  int[] groups(Collection<List<Integer>> classes) throws IOException {
    Map<Integer, Copies> found = search(classes);
    int[] likely = mutual(found, Copies::likely);
    int[] sizes = Groups.sizes(likely);
    ToLongFunction<List<Integer>> withCopy =
        items -> items.stream().filter(item -> sizes[likely[item]] > 1).count();
    // People often augment only a rare class.
    boolean beyondChance =
        classes.stream().mapToLong(withCopy).sum() >= SHARE_BEYOND_CHANCE * likely.length
            || classes.stream()
                .anyMatch(items ->
                    Shares.isHalfOrMore(withCopy.applyAsLong(items), items.size())
                        && items.size() > MAX_COPIES);
    return beyondChance ? likely : mutual(found, Copies::certain);
  }

  /** Also takes copies that may be alike by chance. */
  int[] likelyGroups(Collection<List<Integer>> classes) throws IOException {
    return mutual(search(classes), Copies::likely);
  }

  private Map<Integer, Copies> search(Collection<List<Integer>> classes) throws IOException {
    Map<Integer, Copies> found = new HashMap<>();
    for (List<Integer> items : classes) {
      for (int from = 0; from < items.size(); from += MAX_ITEMS_AT_ONCE) {
        search(items.subList(from, Math.min(items.size(), from + MAX_ITEMS_AT_ONCE)), found);
      }
    }
    return found;
  }

  private void search(List<Integer> items, Map<Integer, Copies> found) throws IOException {
    ComputeThreads threads = ComputeThreads.shared();
    List<float[]> sketches =
        threads.mapUntilInterrupted(
            items, threads.limit(), item -> sketcher.sketch(content.apply(item)));
    NeighbourIndex index = new NeighbourIndex(sketcher, sketches);
    List<Copies> copies =
        threads.mapUntilInterrupted(
            IntStream.range(0, items.size()).boxed().toList(),
            threads.limit(),
            at -> {
              var similarity =
                  sketcher.closeSimilarityTo(sketches.get(at), () -> content.apply(items.get(at)));
              return copiesAmong(
                  Arrays.stream(index.nearest(at, CANDIDATES))
                      .mapToObj(other ->
                          new Neighbour(
                              items.get(other),
                              NOISE + 1 - similarity.applyAsDouble(sketches.get(other))))
                      .sorted(Comparator.comparingDouble(Neighbour::distance))
                      .toList(),
                  items.size());
            });
    IntStream.range(0, items.size())
        .filter(at -> !copies.get(at).likely.isEmpty())
        .forEach(at -> found.put(items.get(at), copies.get(at)));
  }

  private record Neighbour(int item, double distance) {}

  /** In a small class, the next item is often far away by chance. */
  private static Copies copiesAmong(List<Neighbour> nearest, int itemsOfClass) {
    int most = Math.min(MAX_COPIES, itemsOfClass / NearCopies.MIN_GROUPS - 1);
    return new Copies(
        beforeGap(nearest, most, CERTAIN),
        beforeGap(nearest, most, itemsOfClass > MAX_COPIES ? LIKELY : CERTAIN));
  }

  private static List<Integer> beforeGap(List<Neighbour> nearest, int most, double ratio) {
    int count = Math.max(0, most);
    while (count > 0
        && nearest.get(count - 1).distance
            >= Math.min(FARTHEST, ratio * nearest.get(count).distance)) {
      count--;
    }
    return nearest.stream().limit(count).map(Neighbour::item).toList();
  }

  private int[] mutual(Map<Integer, Copies> found, Function<Copies, List<Integer>> kind) {
    IntFunction<List<Integer>> copiesOf =
        item -> Optional.ofNullable(found.get(item)).map(kind).orElse(List.of());
    return Groups.linked(
        size,
        item ->
            copiesOf.apply(item).stream()
                .mapToInt(other -> other)
                .filter(other -> copiesOf.apply(other).contains(item)));
  }
}
