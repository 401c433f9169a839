package io.trainyard.data.staging;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The checks that all formats share, made after all items have been read. */
public final class DatasetCheck {
  /** Without a test set, one item in six is held out, so there must be at least six. */
  public static final int MIN_ITEMS_WITHOUT_TEST = 6;

  private DatasetCheck() {}

  /**
   * Throws INVALID_DATASET if more than half of the items are invalid or training would be
   * pointless. Otherwise returns warnings, one sentence each.
   *
   * @param numbers whether the label is a number or tags, so that there are no classes to check
   */
  public static List<String> check(ItemStaging staging, boolean numbers) {
    DatasetFaults faults = staging.faults();
    checkFaults(staging, faults);
    if (numbers) {
      checkSize(staging, faults);
      return List.of();
    }
    ClassCounts balance = staging.balance();
    balance.checkTrainable();
    checkSize(staging, faults);
    List<String> warnings = new ArrayList<>(balance.warnings());
    warnings.addAll(staging.classes().warnings());
    return warnings;
  }

  /**
   * Throws INVALID_DATASET if a split by time or by groups leaves only one class to train on.
   * Otherwise warns of the classes that it leaves only in the test data.
   */
  public static Optional<DataWarning> checkSplit(ClassCounts balance) {
    balance.checkTrainable();
    return balance.onlyTested();
  }

  private static void checkFaults(ItemStaging staging, DatasetFaults faults) {
    if (faults.count() > staging.items()) {
      throw DatasetErrors.faultyItems(
          faults.count(),
          staging.items(),
          faults.first(),
          "More than half of the items are invalid. Are the options right?");
    }
  }

  private static void checkSize(ItemStaging staging, DatasetFaults faults) {
    boolean withTest =
        staging.holdOut().share() > 0
            || staging.balance().counts().stream().anyMatch(count -> count.test() > 0);
    if (!withTest && staging.items() < MIN_ITEMS_WITHOUT_TEST) {
      TrainyardException tooFew =
          DatasetErrors.invalidFile(ReasonCode.TOO_FEW_ITEMS, MIN_ITEMS_WITHOUT_TEST);
      throw faults.count() == 0
          ? tooFew
          : DatasetErrors.faultyItems(
              faults.count(), staging.items(), faults.first(), tooFew.problem().detail());
    }
  }
}
