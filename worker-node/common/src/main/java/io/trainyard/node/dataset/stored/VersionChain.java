package io.trainyard.node.dataset.stored;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.FoldBasis;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.data.item.FoldHistory;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.Split;
import io.trainyard.node.lookup.NotFound;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A version of a dataset, from which the earlier ones can be reached. Blocking; for one thread.
 *
 * @param manifests gives a manifest by its id; throws DATASET_NOT_FOUND
 */
public record VersionChain(
    DatasetManifest manifest,
    VersionItems items,
    Function<String, DatasetManifest> manifests,
    Function<String, byte[]> blobs) {

  public static VersionChain of(
      DatasetManifest manifest,
      Function<String, DatasetManifest> manifests,
      Function<String, byte[]> blobs) {
    return new VersionChain(manifest, new VersionItems(manifest, blobs), manifests, blobs);
  }

  /** Returns empty if the dataset is no longer stored. */
  public static Optional<VersionChain> find(
      String id, Function<String, DatasetManifest> manifests, Function<String, byte[]> blobs) {
    return NotFound.asEmpty(
        ErrorCode.DATASET_NOT_FOUND, () -> of(manifests.apply(id), manifests, blobs));
  }

  /** This version and the earlier ones, the newest first, up to one that was removed. Lazy. */
  public Stream<VersionChain> newestFirst() {
    return Stream.iterate(
            Optional.of(this), Optional::isPresent, later -> later.flatMap(VersionChain::parent))
        .map(Optional::orElseThrow);
  }

  private Optional<VersionChain> parent() {
    return Optional.ofNullable(manifest.version())
        .flatMap(version -> find(version.info().parent(), manifests, blobs));
  }

  /** Returns where another version has the item at this position; -1 if it lacks the item. */
  public int positionIn(VersionChain other, int position) {
    return other.items.positionOf(items.idAt(position));
  }

  /** Adds to the groups of this version what keeps its items in their folds. */
  public ItemGroups withFoldHistory(ItemGroups groups) {
    FoldBasis basis = items.basis();
    if (basis == null) {
      return groups;
    }
    int count = Math.toIntExact(manifest.items());
    int[] leaders = leaders(groups, count);
    return groups
        .withConfirmed(IntStream.range(0, count).filter(items::confirmedAt))
        .withHistory(
            new FoldHistory(
                ItemGroups.of(
                    items.basisGroups(), basis.training(), basis.validation(), groups.byTime()),
                items.basisStrata(),
                Arrays.stream(leaders).map(items::idAt).toArray(),
                Arrays.stream(leaders).map(items::slotAt).toArray()));
  }

  /** Returns for each item the one whose fold it shares: if added, the oldest of its group. */
  private int[] leaders(ItemGroups groups, int count) {
    int[] oldest = new int[count];
    Arrays.fill(oldest, -1);
    for (int at = 0; at < count; at++) {
      int group = groups.groupOf(Split.TRAINING, at);
      if (oldest[group] < 0 || items.slotAt(at) < items.slotAt(oldest[group])) {
        oldest[group] = at;
      }
    }
    return IntStream.range(0, count)
        .map(at -> items.slotAt(at) < 0 ? at : oldest[groups.groupOf(Split.TRAINING, at)])
        .toArray();
  }
}
