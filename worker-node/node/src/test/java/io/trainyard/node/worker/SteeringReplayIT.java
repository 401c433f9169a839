package io.trainyard.node.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.SteerApplied;
import io.trainyard.contract.journal.JournalEvent.SteerRequested;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.cache.RedisCache;
import io.trainyard.node.dataset.DatasetCatalog;
import io.trainyard.node.dataset.DatasetLoader;
import io.trainyard.node.dataset.DatasetMemoryLimits;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.dataset.MnistFinder;
import io.trainyard.node.dataset.StagingConfig;
import io.trainyard.node.dataset.SyntheticDigitDataset;
import io.trainyard.node.helper.RedisExchange;
import io.trainyard.node.messaging.KafkaTestBroker;
import io.trainyard.node.messaging.TelemetrySender;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.service.MnistSourceChoice;
import io.trainyard.node.store.BlobStore;
import io.trainyard.node.store.CassandraSession;
import io.trainyard.node.store.DatasetTable;
import io.trainyard.node.testing.CassandraTables;
import io.trainyard.node.testing.RealServices;
import io.trainyard.node.testing.RealServicesExtension;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs that are steered before their first checkpoint, in the real engine. */
@Tag("long")
@ExtendWith(RealServicesExtension.class)
class SteeringReplayIT {
  private static final int STEERED_BEFORE_STEP = 12;
  private static final double RATE = 0.02;

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

  @TempDir static Path folder;

  @Test
  void theNextAttemptAppliesTheSteeringAtTheSameIterationWithoutACheckpoint(RealServices services)
      throws Exception {
    onWorker(services, SteeringReplayIT::replaysSteering);
  }

  @Test
  void aRunThatIsSteeredToAHugeRateFailsAndCanBeContinuedFromItsBestNetwork(RealServices services)
      throws Exception {
    onWorker(services, SteeringReplayIT::continuesAfterDivergence);
  }

  private static void replaysSteering(
      EngineTrainingBackend.TrainingResources resources, String dataset) throws Exception {
    RunScenario scenario = new RunScenario();
    Owner owner = scenario.worker("worker-1");
    scenario.submitted("a").opened("a", 1).then(new Claimed("a", 1, owner));
    scenario.then(new Started("a", 1, owner, 0, RunScenario.START, RunScenario.START));
    AttemptSpec first = attemptSpec(scenario, 1, dataset);
    scenario.then(new SteerRequested("a", SteerKey.LEARNING_RATE, RATE));
    Steering request = scenario.run("a").steering().requests().get(0);

    RecordingSessionListener steered = train(first, resources, request);
    scenario.then(new SteerApplied("a", 1, owner, request.request(), steered.appliedAfter));
    scenario.then(new AttemptLost("a", 1, owner, "was killed"));
    scenario.opened("a", 2).then(new Claimed("a", 2, owner));
    AttemptSpec second = attemptSpec(scenario, 2, dataset);
    RecordingSessionListener again = train(second, resources, null);
    RecordingSessionListener unsteered = train(first, resources, null);

    assertThat(steered.appliedAfter).isPositive();
    assertThat(second.checkpoints()).isEmpty();
    assertThat(again.resumedFrom).isZero();
    assertThat(again.model()).isEqualTo(steered.model());
    assertThat(again.model()).isNotEqualTo(unsteered.model());
  }

  private static void continuesAfterDivergence(
      EngineTrainingBackend.TrainingResources resources, String dataset) throws Exception {
    RunScenario scenario = new RunScenario();
    scenario.running("a", scenario.worker("worker-1"));
    scenario.then(new SteerRequested("a", SteerKey.LEARNING_RATE, 10));
    RunSpec spec =
        new RunSpec(
            ModelType.MLP, "mnist", new Hyperparameters(2, 16, 0.001, 5), null, List.of(), 1);

    RecordingSessionListener diverged =
        train(
            new AttemptSpec("a", 1, spec, dataset, List.of(), null, List.of()),
            resources,
            scenario.run("a").steering().requests().get(0));
    Checkpoint kept = diverged.saved.get(diverged.saved.size() - 1);
    RecordingSessionListener continued =
        train(new AttemptSpec("b", 1, spec, dataset, List.of(), kept, List.of()), resources, null);

    RunError error = ((SessionOutcome.PermanentFailure) diverged.outcome.get()).error();
    assertThat(error.code()).isEqualTo("DIVERGED");
    assertThat(error.message()).contains("of iteration " + diverged.appliedAfter + ", is kept");
    assertThat(kept.epoch()).isEqualTo(1);
    assertThat(continued.resumedFrom).isEqualTo(kept.iteration());
    assertThat(((SessionOutcome.Finished) continued.outcome.get()).result().testScore().value())
        .isGreaterThan(0.8);
  }

  private interface WorkerTest {
    void run(EngineTrainingBackend.TrainingResources resources, String dataset) throws Exception;
  }

  private void onWorker(RealServices services, WorkerTest test) throws Exception {
    ExecutorService background = Executors.newSingleThreadExecutor();
    try (KafkaTestBroker kafka = KafkaTestBroker.start(Files.createTempDirectory(folder, "kafka"));
        TelemetrySender telemetry = new TelemetrySender(kafka.clients(), meters);
        CassandraSession session = services.cassandra(meters);
        RedisCache redis = services.redis(meters);
        RedisExchange exchange = new RedisExchange(services.redisSettings(Duration.ofSeconds(1)))) {
      CassandraTables.truncate(session, "datasets", "blobs", "blob_parts");
      BlobStore blobs = new BlobStore(session, Clock.systemUTC(), meters);
      DatasetTable table = new DatasetTable(session);
      BlobCache cache = new BlobCache(redis, blobs, meters);
      String dataset = store(table, blobs, cache);
      try (DatasetLoader data =
          new DatasetLoader(
              new DatasetCatalog(table, blobs),
              cache,
              new DatasetMemoryLimits(1L << 30, 32),
              folder)) {
        EngineTrainingBackend.TrainingResources resources =
            new EngineTrainingBackend.TrainingResources(
                "worker-1",
                data,
                blobs,
                telemetry,
                meters,
                Clock.systemUTC(),
                background,
                exchange,
                file -> {
                  throw new AssertionError("an MLP from scratch needs no weights");
                });
        test.run(resources, dataset);
      }
    } finally {
      background.shutdown();
    }
  }

  private static String store(DatasetTable table, BlobStore blobs, BlobCache cache) {
    DatasetsService datasets =
        new DatasetsService(
            table,
            blobs,
            cache,
            new MnistFinder(Optional.empty(), folder.resolve("cache"), List.of()),
            new SyntheticDigitDataset(new SyntheticDigits(2_000, 1), new SyntheticDigits(500, 2)),
            dataset -> List.of(),
            new StagingConfig(folder, 0),
            Clock.systemUTC());
    return datasets.storeMnist(MnistSourceChoice.SYNTHETIC).id();
  }

  private static AttemptSpec attemptSpec(RunScenario scenario, int attempt, String dataset) {
    return AttemptSpec.of(
        new Task("a", attempt, RunScenario.spec(), dataset, scenario.registry().offset()),
        scenario.run("a"));
  }

  /** Trains to the end. If {@code toRequest} is given, requests it between two iterations. */
  private static RecordingSessionListener train(
      AttemptSpec attemptSpec,
      EngineTrainingBackend.TrainingResources resources,
      @Nullable Steering toRequest)
      throws Exception {
    RecordingSessionListener listener = new RecordingSessionListener(toRequest);
    EngineTrainingSession session = new EngineTrainingSession(attemptSpec, listener, resources);
    listener.session = session;
    session.run();
    return listener;
  }

  /** Records the events of one training. Runs on the training thread. */
  private static final class RecordingSessionListener implements TrainingSessionListener {
    private final @Nullable Steering toRequest;
    private final CompletableFuture<SessionOutcome> outcome = new CompletableFuture<>();
    private @Nullable TrainingSession session;
    private final List<Checkpoint> saved = new CopyOnWriteArrayList<>();
    private long resumedFrom;
    private int steps;
    private long appliedAfter = -1;

    private RecordingSessionListener(@Nullable Steering toRequest) {
      this.toRequest = toRequest;
    }

    private String model() throws Exception {
      SessionOutcome last = outcome.get(1, TimeUnit.MINUTES);
      assertThat(last).isInstanceOf(SessionOutcome.Finished.class);
      return ((SessionOutcome.Finished) last).result().modelId();
    }

    private TrainingSession session() {
      return Optional.ofNullable(session).orElseThrow();
    }

    @Override
    public void ready(TrainingStart start) {
      resumedFrom = start.resumedFrom();
      session().begin();
    }

    @Override
    public boolean mayTrain() {
      steps++;
      if (toRequest != null && steps == STEERED_BEFORE_STEP) {
        session().steer(List.of(toRequest));
      }
      return true;
    }

    @Override
    public void steeringApplied(long request, long iteration) {
      if (toRequest != null) {
        appliedAfter = iteration;
      }
    }

    @Override
    public void epochValidated(int epoch, Score score, double loss) {
      assertThat(epoch).isPositive();
    }

    @Override
    public void checkpointSaved(Checkpoint checkpoint) {
      assertThat(checkpoint.iteration()).isPositive();
      saved.add(checkpoint);
    }

    @Override
    public void ended(SessionOutcome last) {
      outcome.complete(last);
    }
  }
}
