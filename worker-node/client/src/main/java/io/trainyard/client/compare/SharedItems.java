package io.trainyard.client.compare;

import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a list is ranked by: the estimates of a dataset if they rest on the same items, and
 * otherwise the test items, which all of its runs share.
 *
 * @param mixed ids of the datasets whose estimates rest on different items
 */
public record SharedItems(Set<String> mixed) {
  public static SharedItems of(Collection<RunView> runs) {
    return of(runs, RunView::datasetId, SharedItems::estimate);
  }

  public static <T> SharedItems of(
      Collection<T> rows,
      Function<T, @Nullable String> datasetId,
      Function<T, @Nullable Estimate> estimate) {
    Map<String, Long> items = new HashMap<>();
    Set<String> mixed = new HashSet<>();
    for (T row : rows) {
      String dataset = datasetId.apply(row);
      Estimate own = estimate.apply(row);
      if (dataset != null
          && own != null
          && items.computeIfAbsent(dataset, id -> own.items()) != own.items()) {
        mixed.add(dataset);
      }
    }
    return new SharedItems(mixed);
  }

  /** Returns null without a result. */
  public @Nullable Score score(RunView run) {
    Estimate own = estimate(run);
    return own == null || mixed.contains(run.datasetId()) ? run.testScore() : own.score();
  }

  private static @Nullable Estimate estimate(RunView run) {
    RunResult result = run.result();
    return result == null ? null : result.withEstimate().estimate();
  }
}
