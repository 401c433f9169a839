package io.trainyard.node.master.predict;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.encoder.ChronosTokens;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.SeriesModel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * Computes the embeddings and pretrained forecasts for predictions. At most one encoder is in
 * memory, outside the heap, and only while it is in use. Requests take turns on its thread, so a
 * long one delays a short one by one turn. Blocking; thread-safe.
 */
public final class LoadedEncoder {
  static final Duration IDLE_TIME = Duration.ofMinutes(2);

  /** With this many turns for each job, a turn lasts about a second. */
  private static final int TURNS_PER_JOB = 4;

  /** One thread makes this many forecasts in about a second. */
  private static final int FORECASTS_PER_TURN = 4;

  private final IOFunction<Embedding, Embedder> opener;
  private final IOFunction<Encoder, SeriesModel> seriesOpener;
  private final ScheduledExecutorService thread;
  private @Nullable Loaded loaded;
  private @Nullable Future<?> idleRelease;

  private sealed interface Loaded {
    void close();
  }

  private record ForItems(Embedding embedding, Embedder embedder) implements Loaded {
    @Override
    public void close() {
      embedder.close();
    }
  }

  private record ForSeries(Encoder encoder, SeriesModel model) implements Loaded {
    @Override
    public void close() {
      model.close();
    }
  }

  /**
   * @param thread a single thread, which does nothing else
   */
  public LoadedEncoder(
      IOFunction<Embedding, Embedder> opener,
      IOFunction<Encoder, SeriesModel> seriesOpener,
      ScheduledExecutorService thread) {
    this.opener = opener;
    this.seriesOpener = seriesOpener;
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
    ForItems ready =
        loaded instanceof ForItems last && last.embedding().equals(embedding) ? last : null;
    if (ready == null) {
      release();
      ready = new ForItems(embedding, opener.apply(embedding));
      loaded = ready;
      // Two requests with different encoders would otherwise do little but load them.
      ofOneThread = embedding.itemsPerJob();
    }
    int count = ofOneThread * ComputeThreads.shared().allowed();
    try {
      return ready.embedder().embed(items.subList(0, Math.min(count, items.size())));
    } finally {
      releaseWhenIdle();
    }
  }

  List<double[]> forecast(Encoder encoder, List<ChronosTokens> groups) {
    List<double[]> done = new ArrayList<>();
    while (done.size() < groups.size()) {
      List<ChronosTokens> rest = groups.subList(done.size(), groups.size());
      done.addAll(PredictionThread.call(thread, () -> takeTurn(encoder, rest), this::release));
    }
    return done;
  }

  private List<double[]> takeTurn(Encoder encoder, List<ChronosTokens> groups) throws IOException {
    int count = FORECASTS_PER_TURN * ComputeThreads.shared().allowed();
    ForSeries ready = loaded instanceof ForSeries last && last.encoder() == encoder ? last : null;
    if (ready == null) {
      release();
      ready = new ForSeries(encoder, seriesOpener.apply(encoder));
      loaded = ready;
      count *= TURNS_PER_JOB;
    }
    try {
      return ready.model().forecast(groups.subList(0, Math.min(count, groups.size())));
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
      last.close();
    }
  }
}
