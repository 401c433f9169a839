package io.trainyard.localcluster.control;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The revision number of the status. Completes the futures of those who wait for the next change.
 * Thread-safe.
 */
final class StatusRevision {
  private final Map<Long, CompletableFuture<Void>> waiting = new HashMap<>();
  private long tickets;
  private long count;

  synchronized long current() {
    return count;
  }

  /** Completes once the revision is not the given one. The caller may complete it earlier. */
  synchronized CompletableFuture<Void> changeAfter(long seen) {
    CompletableFuture<Void> news = new CompletableFuture<>();
    if (seen == count) {
      long ticket = tickets++;
      waiting.put(ticket, news);
      var _ = news.whenComplete((done, failure) -> forget(ticket));
    } else {
      news.complete(null);
    }
    return news;
  }

  void increment() {
    incrementAndGetWaiting().forEach(news -> news.complete(null));
  }

  private synchronized List<CompletableFuture<Void>> incrementAndGetWaiting() {
    count++;
    return new ArrayList<>(waiting.values());
  }

  private synchronized void forget(long ticket) {
    waiting.remove(ticket);
  }
}
