package io.trainyard.data.item;

/**
 * The history that lets the items of a later dataset version keep their folds. Folds depend on all
 * labels, so one correction would otherwise reassign them all.
 *
 * @param first the groups of version 1
 * @param strata of all items of version 1
 * @param ids for each position, that of its item in version 1, unless the item was added
 * @param slots for each position, the turn of its added group, or -1 for an item of version 1
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record FoldHistory(ItemGroups first, int[] strata, int[] ids, int[] slots) {}
