package io.trainyard.store.embedded;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.cluster.Health;
import io.trainyard.store.HealthCheck;
import io.trainyard.store.StoreMetrics;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobReferences;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cache.ChunkCache;
import io.trainyard.store.cache.WorkerExchange;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.table.RunHistory;
import io.trainyard.store.table.TokenStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Keeps all stores in one folder, which the processes of one computer can use at the same time. */
public final class EmbeddedStores implements Stores {
  /** A larger database would delay the start; its damage shows when it is read or copied. */
  private static final long MAX_BYTES_CHECKED_AT_START = 64 << 20;

  private final StoreFolder folder;
  private final DatabaseCopies copies;
  private volatile boolean keepsCopies;
  private final Database database;
  private final SqliteLog log;
  private final BlobStore blobs;
  private final StorageCheck check;
  private final LoneExchange exchange = new LoneExchange();
  private final MeterRegistry meters;

  private EmbeddedStores(StoreFolder folder, Database database, Clock clock, MeterRegistry meters) {
    FileBlobs files = new FileBlobs(folder.blobs(), database, clock, meters);
    this.folder = folder;
    this.copies = new DatabaseCopies(folder, clock);
    this.database = database;
    this.log = new SqliteLog(database, clock);
    this.blobs = new BlobStore(files, new SqliteEmbeddings(database), clock, meters);
    this.check = new StorageCheck(database, files.records());
    this.meters = meters;
  }

  /** Creates what is missing. The folder must be on a disk of this computer. */
  public static Stores open(Path folder, Clock clock, MeterRegistry meters) {
    Path absolute = folder.toAbsolutePath();
    return new EmbeddedStores(new StoreFolder(absolute), Database.open(absolute), clock, meters);
  }

  /** Opening has created the tables, so this only checks them. */
  @Override
  public void createTables() {
    if (folder.database().toFile().length() <= MAX_BYTES_CHECKED_AT_START) {
      var _ =
          database.read(sql -> {
            DatabaseFile.verify(sql);
            return true;
          });
    }
  }

  @Override
  public void awaitTables(Duration timeout) {}

  @Override
  public RecordLog log() {
    return log;
  }

  @Override
  public BlobStore blobs() {
    return blobs;
  }

  @Override
  public DatasetTable datasets() {
    return new SqliteDatasets(database);
  }

  @Override
  public RunHistory history() {
    return new RunHistory(new SqliteHistory(database));
  }

  @Override
  public TokenStore tokens() {
    return new SqliteTokens(database);
  }

  @Override
  public ChunkCache cache() {
    return new SystemFileCache();
  }

  @Override
  public WorkerExchange exchange() {
    return exchange;
  }

  /** Scripts look for the three services by name. */
  @Override
  public List<HealthCheck> healthChecks() {
    return List.of(unused("kafka"), unused("cassandra"), unused("redis"), check.healthCheck());
  }

  private static HealthCheck unused(String service) {
    String why = "Not used: the embedded mode keeps its data in SQLite and in files.";
    return new HealthCheck(
        service, false, why, () -> Health.Dependency.of(service, Health.State.UP, null, why));
  }

  @Override
  public int countUnderReplicated() {
    return 0;
  }

  @Override
  public boolean isDegraded() {
    return false;
  }

  @Override
  public Runnable repair(BlobReferences references) {
    AtomicInteger lost = new AtomicInteger();
    Gauge.builder(StoreMetrics.BLOBS_LOST, lost::get).register(meters);
    Gauge.builder(StoreMetrics.UNDER_REPLICATED, this::countUnderReplicated).register(meters);
    return () -> check.nameUsersOfLostBlobs(references).ifPresent(lost::set);
  }

  /** Once this was called, closing makes a copy, too. */
  @Override
  public Runnable backup() {
    keepsCopies = true;
    return copies::copyIfDue;
  }

  @Override
  public List<String> otherDatabases() {
    try {
      return folder.otherDatabases().stream()
          .map(file -> folder.root().relativize(file).toString())
          .toList();
    } catch (SQLException | IOException e) {
      throw StorageFailure.of(folder.database(), e);
    }
  }

  @Override
  public String mode() {
    return Health.EMBEDDED;
  }

  @Override
  public void close() {
    try (database;
        log) {
      exchange.close();
      if (keepsCopies) {
        copies.copyIfChanged();
      }
    }
  }
}
