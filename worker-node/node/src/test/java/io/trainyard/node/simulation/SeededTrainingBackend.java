package io.trainyard.node.simulation;

import io.trainyard.engine.train.parallel.Round;
import io.trainyard.node.helper.CurrentHelperSession;
import io.trainyard.node.helper.HelpStoppedException;
import io.trainyard.node.helper.HelperSession;
import io.trainyard.node.helper.HelperTraining;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingBackend;
import io.trainyard.node.worker.TrainingSession;
import io.trainyard.node.worker.TrainingSessionListener;
import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates training in virtual time, with random delays. Free workers help with production's own
 * classes.
 */
final class SeededTrainingBackend implements TrainingBackend {
  static final int ITERATIONS_PER_EPOCH = 10;
  private static final Duration ITERATION = Duration.ofMillis(700);
  private static final Duration CHUNK = Duration.ofMillis(300);

  private final String workerId;
  private final VirtualProcess process;
  private final SimulatedCluster cluster;
  private final Random random;
  private final VirtualThread thread;
  private final WorkerExchange exchange;
  private final CurrentHelperSession help;
  private final double slowness;
  private @Nullable SeededTrainingSession current;
  private @Nullable HelperSession session;
  private @Nullable RunToHelp helped;
  private boolean learnsShare;
  private boolean waitsForThread;

  SeededTrainingBackend(String workerId, VirtualProcess process, SimulatedCluster cluster) {
    this.workerId = workerId;
    this.process = process;
    this.cluster = cluster;
    this.random = cluster.random();
    this.thread = new VirtualThread(process);
    this.exchange = cluster.exchange().connect(thread);
    this.help = new CurrentHelperSession(this::helperSession, thread, process::nanoTime);
    this.slowness = 1 + random.nextInt(3) / 2.0;
  }

  @Override
  public void help(UnaryOperator<Optional<RunToHelp>> choice) {
    HelperSession before = session;
    help.choose(choice);
    if (!help.isActive() || session != before) {
      thread.wake();
    }
  }

  private HelperSession helperSession(RunToHelp run) {
    HelperSession created =
        new HelperSession(
            run,
            workerId,
            exchange,
            this::prepareHelp,
            (helped, partSize, stopped) -> {
              throw new AssertionError("a run with --workers has no parts");
            },
            stop -> false,
            process::nanoTime);
    session = created;
    return created;
  }

  /** Loads the dataset chunk by chunk. */
  private HelperTraining prepareHelp(RunToHelp run, int window, BooleanSupplier stopped) {
    for (int chunk = 0; chunk < 5; chunk++) {
      thread.sleep(CHUNK);
      if (stopped.getAsBoolean()) {
        throw new HelpStoppedException();
      }
      if (cluster.store().isUnavailable()) {
        throw new IllegalStateException("no chunks without the store");
      }
    }
    helped = run;
    VirtualNetwork network = new VirtualNetwork();
    return new HelperTraining(
        network, new VirtualShardTrainer(network, this::computeForOther), () -> helped = null);
  }

  private void computeForOther(Round round) {
    learnsShare = true;
    thread.sleep(iteration(round.shardCount()));
    learnsShare = false;
  }

  /** The duration of an iteration; workers have different speeds. */
  private Duration iteration(int shares) {
    return shares == 1
        ? ITERATION
        : Duration.ofMillis((long) (ITERATION.toMillis() * slowness / shares));
  }

  @Override
  public TrainingSession start(AttemptSpec attemptSpec, TrainingSessionListener listener) {
    if (learnsShare) {
      cluster.count("helper taken back within a round");
    }
    help.stop();
    thread.wake();
    SeededTrainingSession started =
        new SeededTrainingSession(
            attemptSpec,
            listener,
            process,
            cluster,
            new SeededTrainingSession.Learning(thread, exchange, this::iteration, workerId));
    current = started;
    waitsForThread = true;
    thread.whenFree(() -> {
      waitsForThread = false;
      process.after(Duration.ofMillis(50 + random.nextInt(500)), started::prepare);
    });
    return started;
  }

  /** The current or last training session. */
  Optional<SeededTrainingSession> current() {
    return Optional.ofNullable(current);
  }

  /** The run for which this worker has loaded the data to help. */
  Optional<RunToHelp> helped() {
    return Optional.ofNullable(helped);
  }

  /** Whether a run of this worker cannot start, because the worker still helps with another. */
  boolean waitsForThread() {
    return waitsForThread;
  }

  @Override
  public String device() {
    return "virtual";
  }
}
