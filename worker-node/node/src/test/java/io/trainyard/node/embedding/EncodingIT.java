package io.trainyard.node.embedding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.Split;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.node.dataset.loading.SplitChunks;
import io.trainyard.node.helper.ExchangeKeys;
import io.trainyard.node.helper.HelpStoppedException;
import io.trainyard.node.helper.JobBoard;
import io.trainyard.node.helper.JobHelper;
import io.trainyard.node.helper.JobOwner;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.store.blob.EmbeddingKey;
import io.trainyard.store.blob.EmbeddingRows;
import io.trainyard.store.blob.EmbeddingTable;
import io.trainyard.store.redis.RedisExchange;
import io.trainyard.store.redis.RedisSettings;
import io.trainyard.store.testing.EmbeddedTestStores;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import io.trainyard.store.testing.TestStores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Workers that encode a dataset, connected by a real Redis. */
@ExtendWith(RealServicesExtension.class)
@SuppressWarnings("NullAway.Init")
@Tag("long")
class EncodingIT {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** Longer than any test, so that one which waits for a claim to expire fails. */
  private static final Duration LONG_CLAIM = Duration.ofMinutes(5);

  /** Three chunks of 19, 19 and 12 training items, and one of 5 test items: six jobs. */
  private final NumberedPictures pictures = new NumberedPictures(500, 50);

  private final String runId = UUID.randomUUID().toString();
  private final ExecutorService others = Executors.newCachedThreadPool();
  private final AtomicBoolean helpersStopped = new AtomicBoolean();

  /** The workers of these tests share a process, and most tests count on one job at a time. */
  private final ComputeThreads threadsBefore = new ComputeThreads(1).install();

  @AutoClose private final EmbeddedTestStores stores = TestStores.embedded();
  private EmbeddingTable table;
  private RedisExchange exchange;

  @BeforeEach
  void connect(RealServices services) {
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    table = stores.blobs(Clock.systemUTC(), meters).embeddings();
    exchange = new RedisExchange(services.redisSettings(LIMIT));
  }

  @AfterEach
  void disconnect() throws InterruptedException {
    helpersStopped.set(true);
    others.shutdown();
    assertThat(others.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    exchange.close();
    threadsBefore.install().close();
  }

  @Test
  void fiveThreadsEncodeAtOnceAndStoreTheSameRecords() throws IOException {
    new ComputeThreads(5).install().close();
    Set<Thread> working = ConcurrentHashMap.newKeySet();

    List<String> workers =
        own(
            "worker-1",
            () -> {
              working.add(Thread.currentThread());
              waitFor(() -> working.size() >= 5);
            });

    assertThat(workers).hasSize(6);
    assertThat(pictures.itemsEncoded).hasValue(55);
    assertThat(pictures.chunksRead).hasValue(4);
    assertThat(pictures.encodersOpened).hasValue(1);
    assertComplete(pictures);
  }

  @Test
  void aFailureOnAnotherThreadEndsTheWorkWithItsCauseAndFreesTheJobs() throws IOException {
    new ComputeThreads(5).install().close();
    Thread owner = Thread.currentThread();
    AtomicBoolean failed = new AtomicBoolean();
    Runnable failing =
        () -> {
          if (!Thread.currentThread().equals(owner) && !failed.getAndSet(true)) {
            throw new IllegalStateException("the encoder broke");
          }
          waitFor(failed::get);
        };

    assertThatThrownBy(() -> own("worker-1", failing)).hasMessageContaining("the encoder broke");

    assertThat(own("worker-2", () -> {})).isNotEmpty();
    assertComplete(pictures);
  }

  @Test
  void aWorkerLeavesOthersTheJobsBeyondItsThreads() throws IOException {
    new ComputeThreads(2).install().close();
    AtomicBoolean ownerWorks = new AtomicBoolean();
    var _ = help("worker-2", null, LONG_CLAIM, () -> waitFor(ownerWorks::get));

    List<String> workers =
        own(
            "worker-1",
            () -> {
              ownerWorks.set(true);
              waitFor(() -> missingJobs() <= 2);
            });

    assertThat(workers).hasSize(6).filteredOn("worker-1"::equals).hasSize(2);
    assertComplete(pictures);
  }

  @Test
  void readsEachChunkOnceAndFreesTheEncoder() throws IOException {
    assertThat(own("worker-1", () -> {})).hasSize(6).containsOnly("worker-1");

    assertThat(pictures.chunksRead).hasValue(4);
    assertThat(pictures.encodersOpened).hasValue(1);
    assertThat(pictures.encodersClosed).hasValue(1);
    assertComplete(pictures);
  }

  @Test
  void aSecondRunFindsEverythingWithoutAChunkOrAnEncoder() throws IOException {
    own("worker-1", () -> {});

    assertThat(pictures.on("worker-2", table, () -> {}).missing(() -> {})).isEmpty();
    assertComplete(pictures);
    assertThat(pictures.chunksRead).hasValue(4);
    assertThat(pictures.encodersOpened).hasValue(1);
  }

  @Test
  void joinsTheResultsOfJobsIntoFullChunks() throws IOException {
    NumberedPictures many = new NumberedPictures(2, 3_300);
    try (EncodedDataset dataset = many.on("worker-1", table, () -> {})) {
      dataset.missing(() -> {}).keySet().forEach(job -> dataset.run(List.of(job), () -> {}));

      assertThat(dataset.chunks(Split.TRAINING).chunks()).isEqualTo(2);
    }
    assertComplete(many);
  }

  @Test
  void computesADamagedRowAgain() throws IOException {
    own("worker-1", () -> {});
    EmbeddingKey key =
        new EmbeddingKey(
            pictures.manifest.training().chunks().get(1), pictures.embedding.id(), 12, 7);
    EmbeddingRows.Stored row = table.rows().read(List.of(key)).get(0).orElseThrow();
    table
        .rows()
        .write(key, new EmbeddingRows.Stored(row.worker(), ByteBuffer.allocate(3), row.crc32c()));
    assertThatThrownBy(() -> assertComplete(pictures))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("computes them again");

    assertThat(own("worker-1", () -> {})).hasSize(1);

    assertThat(pictures.itemsEncoded).hasValue(55 + 7);
    assertComplete(pictures);
  }

  @Test
  void aHelperDoesTheJobsThatTheOwnerHasNotClaimed() throws IOException {
    AtomicBoolean ownerWorks = new AtomicBoolean();
    var helper = help("worker-2", null, LONG_CLAIM, () -> waitFor(ownerWorks::get));

    List<String> workers =
        own(
            "worker-1",
            () -> {
              ownerWorks.set(true);
              waitFor(() -> missingJobs() == 1);
            });

    assertThat(workers).containsOnlyOnce("worker-1").hasSize(6).contains("worker-2");
    assertThat(helper).succeedsWithin(LIMIT);
    assertThat(pictures.itemsEncoded).hasValue(55);
    assertThat(pictures.encodersClosed).hasValue(2);
    assertComplete(pictures);
  }

  @Test
  void theOwnerDoesTheJobOfAHelperThatIsLost() throws IOException {
    AtomicBoolean frozen = new AtomicBoolean();
    var _ =
        help(
            "worker-2",
            null,
            LONG_CLAIM,
            () -> {
              frozen.set(true);
              waitFor(helpersStopped::get);
            });

    assertThat(own("worker-1", () -> waitFor(frozen::get))).hasSize(6).containsOnly("worker-1");

    assertComplete(pictures);
  }

  @Test
  void aHelperThatIsStoppedGivesItsJobBackWithoutFinishingIt() {
    var helper = help("worker-2", null, LONG_CLAIM, () -> helpersStopped.set(true));

    assertThat(own("worker-1", () -> waitFor(helper::isDone))).hasSize(6).containsOnly("worker-1");

    assertThatThrownBy(helper::get).hasCauseInstanceOf(HelpStoppedException.class);
    assertThat(pictures.encodersClosed).hasValue(2);
  }

  @Test
  void aRunOfTwoWorkersHasOneHelper() {
    var first = help("worker-2", 2, LONG_CLAIM, () -> {});
    var second = help("worker-3", 2, LONG_CLAIM, () -> {});

    own("worker-1", () -> waitFor(() -> missingJobs() <= 1));

    waitFor(() -> first.isDone() || second.isDone());
    assertThat(pictures.encodersOpened).hasValue(2);
  }

  @Test
  void twoRunsOnTheSameDataShareTheirJobs() {
    Set<String> working = ConcurrentHashMap.newKeySet();
    Function<String, List<String>> run =
        worker ->
            own(
                worker,
                () -> {
                  working.add(worker);
                  waitFor(() -> working.size() == 2);
                });
    Future<List<String>> other = others.submit(() -> run.apply("worker-2"));

    assertThat(run.apply("worker-1")).hasSize(6);

    assertThat(other).succeedsWithin(LIMIT);
    // Both may do the last job, which has up to twelve items.
    assertThat(pictures.itemsEncoded).hasValueBetween(55, 55 + 12);
  }

  @Test
  void encodesAloneWithoutRedis() throws IOException {
    exchange.close();
    int port;
    try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = closed.getLocalPort();
    }
    exchange =
        new RedisExchange(
            new RedisSettings(
                URI.create("redis://127.0.0.1:" + port), RedisSettings.DEFAULT_TIMEOUT, false));

    assertThat(own("worker-1", () -> {})).hasSize(6);

    assertComplete(pictures);
  }

  /** Encodes what is missing as the owner of a run; returns the worker of each job. */
  private List<String> own(String worker, Runnable beforeItems) {
    List<String> workers = new ArrayList<>();
    ExchangeKeys keys = new ExchangeKeys(runId + worker, 1);
    try (EncodedDataset dataset = pictures.on(worker, table, beforeItems)) {
      new JobOwner(
              new JobBoard(exchange, keys, worker, LONG_CLAIM),
              dataset,
              listener(workers),
              new WorkLedger(worker, id -> id, line -> {}),
              System::nanoTime)
          .finish(dataset.missing(() -> {}).keySet());
    }
    return workers;
  }

  private static JobOwner.Listener listener(List<String> workers) {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    return new JobOwner.Listener() {
      @Override
      public void step() {
        assertThat(System.nanoTime() - deadline).as("time beyond the limit").isNegative();
      }

      @Override
      public void prepared() {}

      @Override
      public void done(String job, String worker) {
        workers.add(worker);
      }
    };
  }

  /** Helps worker-1 once; the future completes when no job is left. */
  private Future<?> help(
      String worker, @Nullable Integer workers, Duration claim, Runnable beforeItems) {
    JobBoard board = new JobBoard(exchange, new ExchangeKeys(runId + "worker-1", 1), worker, claim);
    JobHelper helper =
        new JobHelper(
            board, workers, () -> pictures.on(worker, table, beforeItems), System::nanoTime);
    return others.submit(
        () -> waitFor(() -> helpersStopped.get() || helper.runPostedJobs(helpersStopped::get)));
  }

  private int missingJobs() {
    return pictures.on("observer", table, () -> {}).missing(() -> {}).size();
  }

  private static void waitFor(Callable<Boolean> condition) {
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .atMost(LIMIT)
        .until(condition);
  }

  /** Checks that every item has its own label and embedding, in the order of the dataset. */
  private void assertComplete(NumberedPictures dataset) throws IOException {
    for (Split split : Split.values()) {
      ChunkSource chunks = dataset.on("reader", table, () -> {}).chunks(split);
      int index = 0;
      for (int number = 0; number < chunks.chunks(); number++) {
        Chunk chunk = chunks.load(number);
        for (int i = 0; i < chunk.items(); i++, index++) {
          float[] numbers = chunk.content(i).numbers();
          assertThat(chunk.label(i)).isEqualTo(index % NumberedPictures.CLASSES);
          assertThat(new float[] {numbers[0], numbers[numbers.length - 1]}).containsOnly(index);
        }
      }
      assertThat((long) index).isEqualTo(SplitChunks.of(dataset.manifest, split).split().items());
    }
  }
}
