package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a later version of a dataset knows of its history. The lists of strings are the ids of blobs
 * with a number for each item of the three splits.
 *
 * @param classMap for each class of the parent, its index in this version, or -1 if it is gone
 * @param nextId above the ids of all items that any version so far had
 * @param nextSlot above the slots of all items that any version so far had
 * @param ids an item's position in version 1, or the next unused number when it was added
 * @param slots 0 for an item of version 1; else 1 more than its group's turn in the folds
 * @param confirmed 1 if a person corrected or confirmed the label in some version
 * @param groupsKnown true if the groups of the items that this version added were recognised by
 *     their cells or paths; else null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StoredVersion(
    VersionInfo info,
    List<Integer> classMap,
    int nextId,
    int nextSlot,
    List<String> ids,
    List<String> slots,
    List<String> confirmed,
    FoldBasis basis,
    @Nullable Boolean groupsKnown) {
  public StoredVersion {
    classMap = List.copyOf(classMap);
    ids = List.copyOf(ids);
    slots = List.copyOf(slots);
    confirmed = List.copyOf(confirmed);
  }

  /** Returns this version as the successor of another dataset with the same items. */
  public StoredVersion after(String parent) {
    return new StoredVersion(
        new VersionInfo(info.number(), parent, info.changes(), null),
        classMap,
        nextId,
        nextSlot,
        ids,
        slots,
        confirmed,
        basis,
        groupsKnown);
  }

  public List<String> blobs() {
    return Stream.of(ids, slots, confirmed, basis.strata(), basis.groups())
        .flatMap(List::stream)
        .toList();
  }
}
