package io.trainyard.node.metrics;

/** The names of the node's metrics. Prometheus shows the dots as underscores. */
public final class MetricNames {
  /** Metrics and log lines that the log acknowledged, by topic. */
  public static final String TELEMETRY_SENT = "trainyard.telemetry.sent";

  /** Metrics and log lines dropped: the queue was full or the log did not accept them in time. */
  public static final String TELEMETRY_LOST = "trainyard.telemetry.lost";

  /** Records skipped because they are foreign or unreadable, by reader. */
  public static final String RECORDS_SKIPPED = "trainyard.records.skipped";

  public static final String LIVE_STREAMS = "trainyard.live.streams";

  /** Event streams closed because the client read nothing for too long. */
  public static final String LIVE_STALLED = "trainyard.live.stalled";

  /** Gaps and restarts that event streams reported, by {@link #EVENT}: gap or reset. */
  public static final String LIVE_DECLARED = "trainyard.live.declared";

  public static final String HISTORY_LAG = "trainyard.history.lag";

  public static final String HISTORY_WRITTEN = "trainyard.history.written";

  /** Chunks found in Redis with the right hash. */
  public static final String CACHE_HITS = "trainyard.cache.hits";

  /** Chunks not found in Redis, or not requested because Redis was unavailable. */
  public static final String CACHE_MISSES = "trainyard.cache.misses";

  /** Values in Redis with a wrong hash; each was deleted and read from Cassandra. */
  public static final String CACHE_CORRUPT = "trainyard.cache.corrupt";

  /** Time to fetch a chunk, by {@link #SOURCE}. */
  public static final String CHUNK_READ = "trainyard.chunk.read";

  /** Time to decompress a chunk and check its hash. */
  public static final String CHUNK_DECODE = "trainyard.chunk.decode";

  /** Time to copy, encode, store and verify a checkpoint. */
  public static final String CHECKPOINT_SAVED = "trainyard.checkpoint.saved";

  public static final String CHECKPOINT_BYTES = "trainyard.checkpoint.bytes";

  /** Checkpoints that could not be stored; the run continues and tries again later. */
  public static final String CHECKPOINTS_FAILED = "trainyard.checkpoints.failed";

  /** Journal records that this node has not applied yet, as of the last known journal end. */
  public static final String JOURNAL_LAG = "trainyard.journal.lag";

  /** 1 while this worker can read the journal to its end, else 0. */
  public static final String JOURNAL_REACHED = "trainyard.journal.reached";

  /** Seconds for which this worker's runs were suspended because the journal was unavailable. */
  public static final String RUN_SUSPENDED = "trainyard.run.suspended";

  /** Tag: {@code redis}, {@code cassandra} or {@code files}. */
  public static final String SOURCE = "source";

  public static final String OUTCOME = "outcome";

  public static final String EVENT = "event";

  /** Time to answer a request, by route, method and status. */
  public static final String HTTP_REQUESTS = "trainyard.http.requests";

  /** Answered requests for predictions, by client: desktop or other. */
  public static final String HTTP_PREDICTIONS = "trainyard.http.predictions";

  public static final String HTTP_CONNECTIONS = "trainyard.http.connections";

  public static final String HTTP_STREAMS = "trainyard.http.streams";

  /** Events that slow stream clients missed. */
  public static final String HTTP_STREAM_EVENTS_MISSED = "trainyard.http.stream.events.missed";

  /** Requests refused because a thread pool was full, by pool. */
  public static final String HTTP_REJECTED = "trainyard.http.rejected";

  /** Requests in progress, by pool. */
  public static final String HTTP_CALLS_ACTIVE = "trainyard.http.calls.active";

  /** Requests that wait for a thread, by pool. */
  public static final String HTTP_CALLS_QUEUED = "trainyard.http.calls.queued";

  /** Ended attempts, by {@link #OUTCOME}; counted by the master. */
  public static final String ATTEMPTS = "trainyard.attempts";

  /** Attempts that ended without ending their run, by {@link #REASON}. */
  public static final String LOSSES = "trainyard.losses";

  public static final String RUNS_QUEUED = "trainyard.runs.queued";

  /** Runs with an open or owned attempt. */
  public static final String RUNS_HANDED = "trainyard.runs.handed";

  /** Times that the master received none of its own probes for more than 5 s. */
  public static final String PROBE_GAPS = "trainyard.probe.gaps";

  public static final String REASON = "reason";

  /** Workers that sent the master a heartbeat recently. */
  public static final String WORKERS = "trainyard.workers";

  /** Loss of the last batch of this worker's run, by run and model. */
  public static final String RUN_LOSS = "trainyard.run.loss";

  /** Validation accuracy of that run after its last epoch, 0 to 1. */
  public static final String RUN_ACCURACY = "trainyard.run.accuracy";

  /** Mean absolute error on the validation split, if the label is a number. */
  public static final String RUN_ERROR = "trainyard.run.error";

  /** Epoch of that run, starting at 1. */
  public static final String RUN_EPOCH = "trainyard.run.epoch";

  /** Images that this worker trains on per second. */
  public static final String RUN_SPEED = "trainyard.run.images.per.second";

  /** The work that a computer has done for this worker's runs, in seconds of this worker. */
  public static final String SHARED_WORK = "trainyard.shared.work.seconds";

  /** By how much a computer has shortened this worker's runs. */
  public static final String SHARED_SAVED = "trainyard.shared.saved.seconds";

  public static final String COMPUTER = "computer";
  public static final String RUN = "run";
  public static final String MODEL = "model";

  /** The node's health as in /health: 0 UP, 1 DEGRADED, 2 DOWN. */
  public static final String HEALTH_STATE = "trainyard.health.state";

  /** The health of each service that the node depends on, by {@link #DEPENDENCY}. */
  public static final String DEPENDENCY_STATE = "trainyard.dependency.state";

  public static final String DEPENDENCY = "dependency";

  private MetricNames() {}
}
