package io.trainyard.node.worker.training;

import io.trainyard.engine.extension.trees.blend.TreeBlend;
import io.trainyard.engine.extension.trees.blend.TreeTrainer;
import io.trainyard.engine.model.trees.TreeEnsemble;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.helper.JobBoard;
import io.trainyard.node.helper.JobOwner;
import io.trainyard.node.helper.TreeJobs;
import io.trainyard.node.helper.ledger.WorkLedger;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Grows the trees of an attempt. Helpers begin at once, and the owner grows the rest between the
 * last epoch and the test. Checkpoints do not contain trees, so a later attempt grows the same ones
 * again. Only the training thread uses it.
 */
final class AttemptTrees implements JobOwner.Listener, AutoCloseable {
  private static final long OFFER_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
  private final TrainingJob job;
  private final TreeJobs jobs;
  private final boolean shared;
  private final WorkLedger ledger;
  private final RunReporter reporter;
  private final TrainingControl control;
  private final Set<String> workers = new TreeSet<>();
  private Map<TreeTrainer.Job, TreeEnsemble> grown = Map.of();
  private double seconds;
  private boolean stopped;
  private long offeredAt = System.nanoTime() - OFFER_INTERVAL_NANOS;

  AttemptTrees(
      TrainingJob job,
      JobBoard board,
      boolean mayGetHelp,
      WorkLedger ledger,
      RunReporter reporter,
      TrainingControl control) {
    this.job = job;
    this.ledger = ledger;
    this.jobs = new TreeJobs(board.ofTrees(), step -> new TreeTrainer(job), System::nanoTime);
    this.shared = mayGetHelp && job.hyperparameters().trees();
    this.reporter = reporter;
    this.control = control;
  }

  /** Lets helpers grow trees while this worker trains. Call it every few seconds. */
  void offer() {
    if (shared && System.nanoTime() - offeredAt >= OFFER_INTERVAL_NANOS) {
      jobs.offer(this, ledger);
      offeredAt = System.nanoTime();
    }
  }

  /**
   * Grows the missing trees. On a stop request it returns early, so that the training loop notices
   * the request and saves its state.
   */
  void grow() {
    if (!job.hyperparameters().trees()) {
      return;
    }
    reporter.info("grows boosted trees and a random forest");
    long start = System.nanoTime();
    try (jobs) {
      grown = jobs.finish(this, ledger);
      seconds = (System.nanoTime() - start) / 1e9;
      reporter.info(
          String.format(
              Locale.ROOT, "%s grew the trees in %.1f s", String.join(", ", workers), seconds));
    } catch (TrainingStoppedException e) {
      stopped = true;
    }
  }

  TrainingOutcome.Finished addTo(TrainingOutcome.Finished networks) throws IOException {
    if (stopped) {
      throw new TrainingStoppedException();
    }
    return grown.isEmpty()
        ? networks
        : new TreeBlend(job, networks, grown, control::stepWhileSaving).finish(seconds);
  }

  @Override
  public void step() {
    control.step();
  }

  @Override
  public void done(String name, String worker) {
    workers.add(worker);
  }

  @Override
  public void close() {
    jobs.close();
  }
}
