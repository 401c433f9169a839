package io.trainyard.cli.search;

import io.trainyard.cli.await.FutureWait;
import io.trainyard.cli.await.Poller;
import io.trainyard.client.SearchesClient;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.search.SearchView;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Follows a search to its end. For one search. */
final class SearchFollower {
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration CONTACT_TIMEOUT = Duration.ofMinutes(5);

  private final SearchesClient searches;
  private long lastAnswerAt = System.nanoTime();

  SearchFollower(SearchesClient searches) {
    this.searches = searches;
  }

  /**
   * Returns the search when all of its trials have ended.
   *
   * @param observer receives the search about once a second, on another thread
   */
  SearchView awaitEnd(SearchView search, Consumer<SearchView> observer)
      throws InterruptedException {
    try (Poller poller = Poller.onDaemonThread()) {
      return FutureWait.await(
          poller.pollUntilPresent(() -> find(search.searchId(), observer), PAUSE));
    }
  }

  private Optional<SearchView> find(String id, Consumer<SearchView> observer) {
    SearchView now;
    try {
      now = searches.find(id);
    } catch (TrainyardException e) {
      return requirePassing(e, id);
    }
    lastAnswerAt = System.nanoTime();
    observer.accept(now);
    return Optional.of(now).filter(search -> search.endedAt() != null);
  }

  /** Throws the failure unless the cluster may answer again soon. */
  private Optional<SearchView> requirePassing(TrainyardException failure, String id) {
    ErrorType type = failure.code().type();
    boolean passing = type == ErrorType.EXTERNAL || type == ErrorType.RESOURCES;
    if (passing && System.nanoTime() - lastAnswerAt < CONTACT_TIMEOUT.toNanos()) {
      return Optional.empty();
    }
    throw new TrainyardException(
        failure.code(),
        "%s The search may still continue; see `trainyard search show %s`."
            .formatted(failure.problem().detail(), id),
        failure);
  }
}
