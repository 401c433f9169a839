package io.trainyard.contract.cluster;

import java.util.List;

/**
 * What a recovery has brought back from the stored files.
 *
 * @param runs the ids of the runs that it has made for models
 * @param datasets the names of the datasets
 * @param lost a sentence for each model or dataset that is damaged or missing
 * @param leftovers what still has no owner
 */
public record RecoveryReport(
    List<String> runs, List<String> datasets, List<String> lost, Leftovers leftovers) {
  public RecoveryReport {
    runs = List.copyOf(runs);
    datasets = List.copyOf(datasets);
    lost = List.copyOf(lost);
  }
}
