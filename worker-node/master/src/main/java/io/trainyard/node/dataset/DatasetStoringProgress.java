package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.dataset.Storing.Step;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** The datasets that are being stored, with their progress. Safe for use by any thread. */
public final class DatasetStoringProgress {
  private final ConcurrentMap<ActiveIngest, Storing> progressByIngest = new ConcurrentHashMap<>();

  /** Adds a dataset; closing the entry removes it. */
  public ActiveIngest start(String name) {
    ActiveIngest ingest = new ActiveIngest(name);
    ingest.update(Step.READING, 0, 0);
    return ingest;
  }

  List<Storing> all() {
    return List.copyOf(progressByIngest.values());
  }

  public final class ActiveIngest implements StoreProgressListener, AutoCloseable {
    private final String name;

    private ActiveIngest(String name) {
      this.name = name;
    }

    private void update(Step step, long done, long total) {
      progressByIngest.put(this, new Storing(name, step, done, total));
    }

    @Override
    public void fetched(long bytes, long of) {
      update(Step.FETCHING, bytes, of);
    }

    @Override
    public void stored(long items, long of) {
      update(Step.STORING, items, of);
    }

    @Override
    public void close() {
      progressByIngest.remove(this);
    }
  }
}
