package io.trainyard.desktop.page.search;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says how long a search will take.
 *
 * @param expected what the master expects of one training
 */
record SearchOutlook(
    Translations texts, SearchSpec search, ClusterSnapshot snapshot, Optional<Duration> expected) {
  String text() {
    String key =
        search.method() == SearchMethod.ASHA ? "search.forecast.most" : "search.forecast.about";
    String work = texts.get("search.forecast.work", search.runs(), workers());
    return work
        + " "
        + time()
            .map(all -> texts.get(key, rounded(all)))
            .orElseGet(() -> texts.get("search.forecast.unknown", rounds()));
  }

  /** Returns the time if every trial trains to its end, but no more than the limit. */
  Optional<Duration> time() {
    Optional<Duration> limit = Optional.ofNullable(search.minutes()).map(Duration::ofMinutes);
    Optional<Duration> all = expected.map(duration -> duration.multipliedBy(rounds()));
    return Stream.concat(all.stream(), limit.stream()).min(Comparator.naturalOrder());
  }

  private String rounded(Duration time) {
    return texts.get("search.forecast.minutes", Math.max(1, Math.round(time.toSeconds() / 60.0)));
  }

  /** How many trials each worker trains after another. */
  private long rounds() {
    return (search.runs() + workers() - 1) / workers();
  }

  private long workers() {
    ClusterView cluster = snapshot.cluster();
    return cluster == null
        ? 1
        : Math.max(1, cluster.workers().stream().filter(WorkerView::isUp).count());
  }
}
