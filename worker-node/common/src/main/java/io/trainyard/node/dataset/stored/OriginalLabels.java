package io.trainyard.node.dataset.stored;

import io.trainyard.contract.dataset.FoldBasis;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.Split;
import io.trainyard.engine.assessment.DataChanges;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from the oldest stored version how a dataset has been changed. Reads only the chunks of
 * changed items. Blocking; for one thread.
 */
public final class OriginalLabels {
  private static final double[] UNKNOWN = {};

  private final VersionChain now;
  private final StoredItems oldest;
  private final LabelType type;
  private final Map<String, Integer> indices = new HashMap<>();

  /** The present names of the classes of the oldest version, without those that are gone. */
  private final Map<String, String> names = new HashMap<>();

  public OriginalLabels(VersionChain now) {
    List<VersionChain> chain = now.newestFirst().toList();
    this.now = now;
    this.oldest = new StoredItems(chain.getLast().manifest(), now.blobs());
    this.type = LabelType.of(now.manifest());
    now.manifest().labels().forEach(name -> indices.put(name, indices.size()));
    oldest.manifest().labels().forEach(name -> names.put(name, name));
    for (int step = chain.size() - 2; step >= 0; step--) {
      Map<String, String> renamed =
          Objects.requireNonNull(chain.get(step).manifest().version()).info().changes().classes();
      names.replaceAll((first, name) -> renamed.getOrDefault(name, name));
      names.values().retainAll(chain.get(step).manifest().labels());
    }
  }

  /**
   * Returns the changes since version 1, as far as they are still known.
   *
   * @param earlier the estimate of a model of an earlier version
   * @param step called for each changed item
   */
  public DataChanges changes(@Nullable Estimate earlier, Runnable step) {
    FoldBasis basis = now.items().basis();
    if (basis == null) {
      return DataChanges.NONE;
    }
    Map<Integer, double[]> labels = new HashMap<>();
    Map<Split, List<double[]>> leftOut = new EnumMap<>(Split.class);
    for (int id = 0; id < basis.items(); id++) {
      int position = now.items().positionOf(id);
      if (position < 0) {
        Split split = splitOf(id, basis);
        // A class that is gone altogether is no longer part of the task.
        label(id, step)
            .ifPresent(
                label -> leftOut.computeIfAbsent(split, key -> new ArrayList<>()).add(label));
      } else if (now.items().confirmedAt(position)) {
        labels.put(position, label(id, step).orElse(UNKNOWN));
      }
    }
    return new DataChanges(labels, added(), leftOut, earlier);
  }

  private Set<Integer> added() {
    return IntStream.range(0, Math.toIntExact(now.manifest().items()))
        .filter(position -> now.items().slotAt(position) >= 0)
        .boxed()
        .collect(Collectors.toSet());
  }

  /** Returns empty if its class is gone. */
  private Optional<double[]> label(int id, Runnable step) {
    step.run();
    int position = oldest.history().positionOf(id);
    if (position < 0 || oldest.history().confirmedAt(position)) {
      return Optional.of(UNKNOWN);
    }
    return type.valuesOf(
        oldest.label(position), name -> indices.getOrDefault(names.get(name), -1), indices.size());
  }

  private static Split splitOf(int id, FoldBasis basis) {
    if (id < basis.training()) {
      return Split.TRAINING;
    }
    return id < basis.training() + basis.validation() ? Split.VALIDATION : Split.TEST;
  }
}
