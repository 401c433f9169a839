package io.trainyard.data.staging;

import io.trainyard.contract.error.ReasonCode;
import java.util.ArrayList;
import java.util.List;

/** The checks that all formats share, made after all items have been read. */
public final class DatasetCheck {
  /** Without a test set, one item in six is held out, so there must be at least six. */
  public static final int MIN_ITEMS_WITHOUT_TEST = 6;

  private DatasetCheck() {}

  /**
   * Throws INVALID_DATASET if more than half of the items are invalid or training would be
   * pointless. Otherwise returns warnings, one sentence each.
   */
  public static List<String> check(ItemStaging staging, DatasetFaults faults) {
    if (faults.count() > staging.items()) {
      throw DatasetErrors.faultyItems(
          faults.count(),
          staging.items(),
          faults.first(),
          "More than half of the items are invalid. Are the options right?");
    }
    ClassCounts balance = staging.balance();
    balance.checkTrainable();
    boolean withTest = balance.counts().stream().anyMatch(count -> count.test() > 0);
    if (!withTest && staging.items() < MIN_ITEMS_WITHOUT_TEST) {
      String remedy =
          "There are too few items to hold out a test set: add a test set or provide at least "
              + MIN_ITEMS_WITHOUT_TEST
              + " items.";
      throw faults.count() == 0
          ? DatasetErrors.invalidFile(remedy)
              .withReason(ReasonCode.TOO_FEW_ITEMS, MIN_ITEMS_WITHOUT_TEST)
          : DatasetErrors.faultyItems(faults.count(), staging.items(), faults.first(), remedy);
    }
    return new ArrayList<>(balance.warnings());
  }
}
