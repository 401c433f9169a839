package io.trainyard.store;

/** The names of the metrics of the stores. Prometheus shows the dots as underscores. */
public final class StoreMetrics {
  /** Unreferenced blobs, by {@link #OUTCOME}: noticed, removed or kept after all. */
  public static final String BLOBS_COLLECTED = "trainyard.blobs.collected";

  /** Damaged blobs that were found, by {@link #OUTCOME}: healed, unhealed or lost. */
  public static final String BLOBS_DAMAGED = "trainyard.blobs.damaged";

  /** Blobs without an undamaged replica, until they are stored again. */
  public static final String BLOBS_LOST = "trainyard.blobs.lost";

  /** Blobs written, by {@link #OUTCOME}: stored or present. */
  public static final String BLOBS_WRITTEN = "trainyard.blobs.written";

  /** State of the Redis circuit breaker: 0 closed, 1 half open, 2 open. */
  public static final String CACHE_BREAKER = "trainyard.cache.breaker.state";

  /** Redis commands that failed or timed out. */
  public static final String CACHE_FAILURES = "trainyard.cache.failures";

  /** Chunks not written to Redis because too many writes were pending. */
  public static final String CACHE_FILLS_SKIPPED = "trainyard.cache.fills.skipped";

  /** Blobs whose bytes do not match their hash. */
  public static final String CHUNKS_CORRUPT = "trainyard.chunks.corrupt";

  /** Cassandra requests that only one replica answered, by {@link #OPERATION}: read or write. */
  public static final String DEGRADED_OPERATIONS = "trainyard.degraded.operations";

  public static final String OPERATION = "operation";

  /** Repairs of missing replicas, by {@link #OUTCOME}: copied, gone, lost or failed. */
  public static final String SCRUBBED = "trainyard.blobs.scrubbed";

  /** Blobs and datasets with a missing replica. */
  public static final String UNDER_REPLICATED = "trainyard.blobs.under.replicated";

  public static final String OUTCOME = "outcome";

  private StoreMetrics() {}
}
