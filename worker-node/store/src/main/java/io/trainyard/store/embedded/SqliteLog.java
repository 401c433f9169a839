package io.trainyard.store.embedded;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.embedded.Database.Durability;
import io.trainyard.store.embedded.SqliteLogReader.Options;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.LogRestorer;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log in a table, with the topics, partitions and offsets that it would have in Kafka. */
final class SqliteLog implements RecordLog, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SqliteLog.class);

  /** A worker counts as a reader of tasks for this long after its last heartbeat. */
  private static final Duration MEMBERSHIP = Duration.ofSeconds(10);

  private final RecordTable table;
  private final LogWatcher watcher;
  private final InstantSource clock;
  private final String id;

  /** Callers of the methods that return a future must not block. */
  private final ExecutorService requests =
      Executors.newSingleThreadExecutor(DaemonThreads.named("log-requests"));

  SqliteLog(Database database, InstantSource clock) {
    this.table = new RecordTable(database);
    this.watcher = new LogWatcher(table);
    this.clock = clock;
    this.id = database.query("SELECT id FROM identity", row -> row.getString(1)).get(0);
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public LogWriter writer(String purpose, Duration deliveryTimeout, Duration linger) {
    return new SqliteLogWriter(purpose, this::append, deliveryTimeout, linger);
  }

  private List<Long> append(List<NewRecord> records) {
    List<Long> offsets = table.append(records, clock);
    try {
      watcher.refresh();
    } catch (LogException e) {
      // The records are written, and must not be written again.
      LOG.atDebug().setCause(e).log("Readers learn of new records with the next look");
    }
    return offsets;
  }

  @Override
  public LogReader reader(String purpose, Reading reading) {
    return reader(new Options(null, reading.recordsPerPoll(), reading.isStrict()));
  }

  @Override
  public LogReader groupReader(String purpose, String group, int recordsPerPoll) {
    return reader(new Options(group, recordsPerPoll, false));
  }

  @Override
  public LogReader taskReader(String workerId) {
    Partition own = table.taskPartition(workerId);
    LogReader reader = reader(new Options(Topics.WORKER_GROUP, 1, false));
    reader.assign(List.of(own));
    return reader;
  }

  private LogReader reader(Options options) {
    return new SqliteLogReader(table, watcher, options);
  }

  @Override
  public CompletableFuture<Long> endOffset(Partition partition) {
    return ask(() -> {
      watcher.refresh();
      return watcher.range(partition).end();
    });
  }

  @Override
  public CompletableFuture<Map<Partition, Long>> bookmarks(String group) {
    return ask(() -> table.bookmarks(group));
  }

  @Override
  public CompletableFuture<Void> saveBookmarks(String group, Map<Partition, Long> offsets) {
    return CompletableFuture.allOf(
        ask(() -> {
          table.saveBookmarks(group, offsets);
          return offsets;
        }));
  }

  private <T> CompletableFuture<T> ask(Supplier<T> request) {
    try {
      return CompletableFuture.supplyAsync(request, requests);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(new LogException("the log is closed", e));
    }
  }

  @Override
  public Runnable retention(Optional<Duration> limit) {
    return new SqliteRetention(table, limit, clock)::tick;
  }

  @Override
  public KafkaStatus status() {
    List<KafkaStatus.Topic> topics =
        Stream.of(Topics.values())
            .map(topic -> new KafkaStatus.Topic(topic.topicName(), topic.partitions(), 1, 0))
            .toList();
    String why = "The embedded mode runs no Kafka; SQLite keeps these topics.";
    try {
      return new KafkaStatus(Health.State.UP, List.of(), null, topics, 0, taskLag(), why, null);
    } catch (LogException e) {
      return new KafkaStatus(
          Health.State.DOWN, List.of(), null, List.of(), 0, null, e.getMessage(), null);
    }
  }

  private KafkaStatus.GroupLag taskLag() {
    Map<Partition, Long> read = table.bookmarks(Topics.WORKER_GROUP);
    watcher.refresh();
    long waiting = 0;
    for (Partition tasks : Partition.allOf(Topics.TASKS)) {
      RecordTable.Range range = watcher.range(tasks);
      waiting += range.end() - Math.max(range.first(), read.getOrDefault(tasks, 0L));
    }
    int members = table.countTaskReadersSince(clock.millis() - MEMBERSHIP.toMillis());
    return new KafkaStatus.GroupLag(Topics.WORKER_GROUP, members, waiting);
  }

  @Override
  public LogRestorer restorer() {
    return new LogRestorer() {
      @Override
      public void skipTo(Partition partition, long offset) {
        table.skipTo(partition, offset);
      }

      @Override
      public void append(List<LogRecord> records) {
        table.restore(records);
      }

      @Override
      public void close() {
        // Writing the version makes this a real commit, which syncs all earlier ones.
        table
            .database()
            .change(
                Durability.AT_ONCE, sql -> sql.script("PRAGMA user_version = " + Schema.FORMAT));
      }
    };
  }

  @Override
  public void close() {
    // Requests that still wait fail with the closed database; dropped ones would never end.
    requests.shutdown();
    watcher.close();
  }
}
