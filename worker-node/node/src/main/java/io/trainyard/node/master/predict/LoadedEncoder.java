package io.trainyard.node.master.predict;

import io.trainyard.data.item.ItemContent;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.engine.encoder.Embedding;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Computes the embeddings for predictions. At most one encoder is in memory, outside the heap, and
 * only while it is in use. Requests take turns on its thread, so a long one delays a short one by
 * one turn. Blocking; thread-safe.
 */
public final class LoadedEncoder {
  static final Duration IDLE_TIME = Duration.ofMinutes(2);

  /** Makes a turn last about a second. */
  private static final int TURNS_PER_JOB = 4;

  private final Opener opener;
  private final ScheduledExecutorService thread;
  private @Nullable Loaded loaded;
  private @Nullable Future<?> idleRelease;

  /** Loads an encoder. */
  @FunctionalInterface
  public interface Opener {
    Embedder open(Embedding embedding) throws IOException;
  }

  private record Loaded(Embedding embedding, Embedder embedder) {}

  /**
   * @param thread a single one, which does nothing else
   */
  public LoadedEncoder(Opener opener, ScheduledExecutorService thread) {
    this.opener = opener;
    this.thread = thread;
  }

  List<float[]> embed(Embedding embedding, List<ItemContent> items) {
    List<float[]> done = new ArrayList<>();
    while (done.size() < items.size()) {
      List<ItemContent> rest = items.subList(done.size(), items.size());
      done.addAll(
          List.of(PredictionThread.call(thread, () -> takeTurn(embedding, rest), this::release)));
    }
    return done;
  }

  private float[][] takeTurn(Embedding embedding, List<ItemContent> items) throws IOException {
    int ofOneThread = Math.max(1, embedding.itemsPerJob() / TURNS_PER_JOB);
    if (loaded == null || !loaded.embedding().equals(embedding)) {
      release();
      loaded = new Loaded(embedding, opener.open(embedding));
      // Two requests with different encoders would otherwise do little but load them.
      ofOneThread = embedding.itemsPerJob();
    }
    int count = ofOneThread * ComputeThreads.shared().allowed();
    try {
      return loaded.embedder().embed(items.subList(0, Math.min(count, items.size())));
    } finally {
      releaseWhenIdle();
    }
  }

  private void releaseWhenIdle() {
    if (idleRelease != null) {
      idleRelease.cancel(false);
    }
    idleRelease = thread.schedule(this::release, IDLE_TIME.toSeconds(), TimeUnit.SECONDS);
  }

  private void release() {
    Loaded last = loaded;
    loaded = null;
    if (last != null) {
      last.embedder().close();
    }
  }
}
