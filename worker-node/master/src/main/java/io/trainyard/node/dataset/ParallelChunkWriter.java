package io.trainyard.node.dataset;

import io.trainyard.node.time.ExecutorShutdown;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * Stores chunks in the background while the next ones are packed. Holds at most {@value
 * #MAX_IN_FLIGHT} in memory. One thread uses it.
 */
public final class ParallelChunkWriter implements AutoCloseable {
  private static final int MAX_IN_FLIGHT = 4;

  private final Function<byte[], BlobRecord> store;
  private final Collection<String> storedIds;
  private final ExecutorService threads =
      Executors.newFixedThreadPool(MAX_IN_FLIGHT, DaemonThreads.named("ingest"));
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final List<CompletableFuture<BlobRecord>> chunks = new ArrayList<>();

  /**
   * @param storedIds receives the ids of the stored chunks on {@link #close}, even if others failed
   */
  public ParallelChunkWriter(Function<byte[], BlobRecord> store, Collection<String> storedIds) {
    this.storedIds = storedIds;
    this.store = store;
  }

  /** Starts to store a chunk; waits while too many are in flight. */
  public void add(byte[] raw) {
    inFlight.acquireUninterruptibly();
    failFast();
    chunks.add(
        CompletableFuture.supplyAsync(() -> store.apply(raw), threads)
            .whenComplete((record, failure) -> inFlight.release()));
  }

  private void failFast() {
    if (chunks.stream().anyMatch(CompletableFuture::isCompletedExceptionally)) {
      inFlight.release();
      awaitAll();
    }
  }

  /** Waits for all chunks and returns their records in order; throws if one failed. */
  public List<BlobRecord> awaitAll() {
    try {
      return chunks.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException known) {
        throw known;
      }
      throw e;
    }
  }

  int count() {
    return chunks.size();
  }

  /** Waits for the writes in flight, so that a failed ingest leaves none running. */
  @Override
  public void close() {
    ExecutorShutdown.awaitOrInterrupt(threads, Duration.ofMinutes(1));
    chunks.stream()
        .filter(chunk -> chunk.isDone() && !chunk.isCompletedExceptionally())
        .forEach(chunk -> storedIds.add(chunk.join().id()));
  }
}
