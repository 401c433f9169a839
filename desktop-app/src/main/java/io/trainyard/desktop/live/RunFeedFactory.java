package io.trainyard.desktop.live;

import io.trainyard.client.TrainyardClient;
import io.trainyard.desktop.live.FeedStatus.Source;
import java.time.Clock;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** Opens feeds of the selected cluster. Use it on the JavaFX thread. */
public final class RunFeedFactory implements LiveFeeds {
  private final Supplier<TrainyardClient> cluster;
  private final Executor ui;
  private final Clock clock;
  private final IdentityHashMap<FeedListener, FeedStatus> open = new IdentityHashMap<>();
  private final ReadOnlyObjectWrapper<FeedStatus> status =
      new ReadOnlyObjectWrapper<>(FeedStatus.NONE);

  /** The threads of the feeds ask {@code cluster} for the current client. */
  public RunFeedFactory(Supplier<TrainyardClient> cluster, Executor ui, Clock clock) {
    this.cluster = cluster;
    this.ui = ui;
    this.clock = clock;
  }

  @Override
  public Feed follow(String runId, FeedListener listener) {
    FeedDeduplicator delivery =
        new FeedDeduplicator(
            listener, next -> ui.execute(() -> updateStatus(listener, next)), clock);
    RunFeed feed = new RunFeed(cluster, runId, delivery);
    feed.start();
    return feed;
  }

  /** Shows the slowest feed of the worst source. Ended feeds do not count. */
  private void updateStatus(FeedListener listener, FeedStatus next) {
    if (next.source() == Source.NONE) {
      open.remove(listener);
    } else {
      open.put(listener, next);
    }
    status.set(
        open.values().stream()
            .max(
                Comparator.comparing(FeedStatus::source).thenComparingLong(FeedStatus::delayMillis))
            .orElse(FeedStatus.NONE));
  }

  @Override
  public ReadOnlyObjectProperty<FeedStatus> status() {
    return status.getReadOnlyProperty();
  }
}
