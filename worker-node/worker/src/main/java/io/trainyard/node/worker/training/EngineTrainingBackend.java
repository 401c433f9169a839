package io.trainyard.node.worker.training;

import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.runtime.NativeReport;
import io.trainyard.node.dataset.loading.DatasetLoader;
import io.trainyard.node.helper.ComputerNames;
import io.trainyard.node.helper.CurrentHelperSession;
import io.trainyard.node.helper.HelperSession;
import io.trainyard.node.helper.HelperTraining;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.messaging.TelemetrySender;
import io.trainyard.node.time.ExecutorShutdown;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingBackend;
import io.trainyard.node.worker.TrainingSession;
import io.trainyard.node.worker.TrainingSessionListener;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cache.LinkMeter;
import io.trainyard.store.cache.WorkerExchange;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trains one run at a time with the engine. While the worker has no run, the same thread helps with
 * another worker's run.
 */
public final class EngineTrainingBackend implements TrainingBackend, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EngineTrainingBackend.class);

  private final TrainingResources resources;
  private final String device;
  private final Predicate<String> neighbourWorksFor;
  private final UtilizationMeter utilization;
  private final BusyTime busyTime = new BusyTime(System::nanoTime);
  private final ExecutorService trainingThread = Executors.newSingleThreadExecutor(this::newThread);
  private final CurrentHelperSession currentHelp =
      new CurrentHelperSession(this::helperSession, trainingThread, System::nanoTime);

  /**
   * What all trainings of this worker share.
   *
   * @param background stores checkpoints while the training continues
   * @param exchange connects the workers that train a run together
   */
  public record TrainingResources(
      String workerId,
      ComputerNames computers,
      DatasetLoader data,
      BlobStore blobs,
      TelemetrySender telemetry,
      MeterRegistry meters,
      Clock clock,
      ExecutorService background,
      WorkerExchange exchange,
      WeightsSource weights) {}

  /**
   * @param engine the result of the engine's warm-up
   * @param neighbourWorksFor see {@link #neighbourWorksFor}
   */
  public EngineTrainingBackend(
      TrainingResources resources, NativeReport engine, Predicate<String> neighbourWorksFor) {
    this.neighbourWorksFor = neighbourWorksFor;
    this.resources = resources;
    this.device = device(engine);
    LinkMeter link = resources.exchange().link().orElseGet(() -> new LinkMeter(System::nanoTime));
    this.utilization = new UtilizationMeter(busyTime::nanos, link, System::nanoTime);
    engine.warnings().forEach(LOG::warn);
  }

  private Thread newThread(Runnable task) {
    return busyTime.watch(DaemonThreads.unstarted(TrainingThreads.RUN, task));
  }

  @Override
  public Computer.Work work() {
    return utilization.measure();
  }

  @Override
  public String device() {
    return device;
  }

  @Override
  public void help(UnaryOperator<Optional<RunToHelp>> choice) {
    if (resources.exchange().reachesOthers()) {
      currentHelp.choose(choice);
    }
  }

  @Override
  public boolean neighbourWorksFor(String workerId) {
    return neighbourWorksFor.test(workerId);
  }

  @Override
  public Optional<String> helpedRun() {
    return currentHelp.helpedRun();
  }

  private HelperSession helperSession(RunToHelp run) {
    RunDatasets datasets = new RunDatasets(resources);
    return new HelperSession(
        run,
        resources.workerId(),
        resources.exchange(),
        HelperTraining.inEngine(datasets, System::nanoTime),
        datasets,
        datasets.jobRunner(run),
        System::nanoTime);
  }

  @Override
  public TrainingSession start(AttemptSpec attemptSpec, TrainingSessionListener listener) {
    currentHelp.stop();
    EngineTrainingSession session = new EngineTrainingSession(attemptSpec, listener, resources);
    trainingThread.execute(session);
    return session;
  }

  /**
   * Lets a helper tell its owner that it leaves. A training that still runs ends with the process.
   */
  @Override
  public void close() {
    boolean helping = currentHelp.isActive();
    currentHelp.stop();
    trainingThread.shutdown();
    if (helping && !ExecutorShutdown.await(trainingThread, Duration.ofSeconds(1))) {
      LOG.info("the helper did not leave in time; the run's own worker will notice");
    }
    resources.background().shutdown();
  }

  private static String device(NativeReport engine) {
    return String.format(
        Locale.ROOT,
        "CPU, %d maths thread%s, %s%s",
        engine.mathsThreads(),
        engine.mathsThreads() == 1 ? "" : "s",
        engine.blas(),
        engine.simd() ? ", Vector API" : "");
  }
}
