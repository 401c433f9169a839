package io.trainyard.desktop.cluster;

import io.trainyard.client.DatasetNames;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.thread.DaemonThreads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the names of the datasets on a thread of its own. They are in Cassandra, and its outage
 * must not delay the state of the cluster. For one thread at a time.
 */
final class DatasetNamesLoader implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DatasetNamesLoader.class);

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("dataset-names"));
  private volatile DatasetNames names = DatasetNames.NONE;
  private @Nullable Future<?> loading;

  DatasetNames names() {
    return names;
  }

  /** Starts to load the names, unless that is already running. */
  void refresh(TrainyardClient client) {
    if (loading == null || loading.isDone()) {
      loading = thread.submit(() -> load(client));
    }
  }

  private void load(TrainyardClient client) {
    try {
      DatasetNames loaded = DatasetNames.of(client.datasets().list());
      if (!Thread.currentThread().isInterrupted()) {
        names = loaded;
      }
    } catch (TrainyardException e) {
      LOG.atDebug().setCause(e).log("The datasets could not be listed; their last names stay");
    }
  }

  /** Forgets the names, which belong to another cluster. */
  void clear() {
    if (loading != null) {
      loading.cancel(true);
      loading = null;
    }
    names = DatasetNames.NONE;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
