package io.trainyard.node.dataset.stored;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.FoldBasis;
import io.trainyard.contract.dataset.StoredVersion;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ClassNumbering;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the items of a dataset across its versions. A position counts the items of the three
 * splits in their order. Reads a list when it is first needed, and throws CorruptChunkException if
 * that does not fit the manifest. Used by one thread.
 */
public final class VersionItems {
  private final DatasetManifest manifest;
  private final @Nullable StoredVersion version;
  private final Function<String, byte[]> blobs;
  private final Map<String, int[]> lists = new HashMap<>();

  public VersionItems(DatasetManifest manifest, Function<String, byte[]> blobs) {
    this.manifest = manifest;
    this.version = manifest.version();
    this.blobs = blobs;
  }

  public int position(Split split, long index) {
    long before =
        switch (split) {
          case TRAINING -> 0;
          case VALIDATION -> manifest.training().items();
          case TEST -> manifest.training().items() + manifest.validation().items();
        };
    return Math.toIntExact(before + index);
  }

  /** Returns the number that the item has in all versions: in version 1, its position. */
  public int idAt(int position) {
    return version == null ? position : list("ids", version.ids(), version.nextId())[position];
  }

  /** Returns -1 if this version has no such item. */
  public int positionOf(int id) {
    if (id < 0 || id >= nextId()) {
      return -1;
    }
    if (version != null && !lists.containsKey("positions")) {
      int[] positions = new int[nextId()];
      Arrays.fill(positions, -1);
      IntStream.range(0, (int) manifest.items()).forEach(at -> positions[idAt(at)] = at);
      lists.put("positions", positions);
    }
    int[] positions = lists.get("positions");
    return positions == null ? id : positions[id];
  }

  /** Returns an id above those of this version and of all earlier ones. */
  public int nextId() {
    return version == null ? Math.toIntExact(manifest.items()) : version.nextId();
  }

  /** Returns the turn in which an added item's group joins a fold, from 0; -1 for version 1. */
  public int slotAt(int position) {
    return version == null
        ? -1
        : list("slots", version.slots(), version.nextSlot() + 1L)[position] - 1;
  }

  /** Returns whether a person corrected or confirmed the label after version 1. */
  public boolean confirmedAt(int position) {
    return version != null && list("confirmed", version.confirmed(), 2)[position] == 1;
  }

  /** Returns null for version 1. */
  public @Nullable FoldBasis basis() {
    return version == null ? null : version.basis();
  }

  /** Returns the strata of the folds of version 1, by id. Call it only on a later version. */
  public int[] basisStrata() {
    FoldBasis basis = Objects.requireNonNull(basis());
    return new IntPages(
            basis.strata(),
            basis.items(),
            Math.max(basis.items(), ClassNumbering.MAX_CLASSES + 1),
            blobs)
        .all();
  }

  /**
   * Returns the groups of version 1 by id, or none if each item stood alone. Call it only on a
   * later version.
   */
  public int[] basisGroups() {
    FoldBasis basis = Objects.requireNonNull(basis());
    return basis.groups().isEmpty()
        ? new int[0]
        : IntPages.of(basis.groups(), basis.items(), blobs).all();
  }

  private int[] list(String name, List<String> pages, long limit) {
    return lists.computeIfAbsent(
        name, key -> new IntPages(pages, manifest.items(), limit, blobs).all());
  }
}
