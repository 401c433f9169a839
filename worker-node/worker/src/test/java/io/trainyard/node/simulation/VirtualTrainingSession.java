package io.trainyard.node.simulation;

import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.node.testing.SampleRecords;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingSession;
import io.trainyard.node.worker.TrainingSessionListener;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import io.trainyard.node.worker.TrainingSessionListener.TrainingStart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A simulated training session in virtual time. */
public final class VirtualTrainingSession implements TrainingSession {
  private static final Duration READ = Duration.ofMillis(50);
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final StreamPosition HERE = new StreamPosition(0, 0);

  private final AttemptSpec attemptSpec;
  private final TrainingSessionListener listener;
  private final VirtualProcess process;
  private final VirtualCheckpointStore store;
  private final VirtualTrainingBackend.Settings settings;
  private final List<Steering> applied = new ArrayList<>();
  private List<Steering> pending = List.of();
  private long total;
  private Duration cpuTime = Duration.ZERO;
  private long iteration;
  private long saved;
  private long steps;
  private int storing;
  private boolean waiting = true;
  private boolean begun;
  private boolean stop;
  private boolean save;
  private boolean suspended;
  private boolean hanging;
  private boolean ended;

  VirtualTrainingSession(
      AttemptSpec attemptSpec,
      TrainingSessionListener listener,
      VirtualProcess process,
      VirtualCheckpointStore store,
      VirtualTrainingBackend.Settings settings) {
    this.attemptSpec = attemptSpec;
    this.listener = listener;
    this.process = process;
    this.store = store;
    this.settings = settings;
    this.total = settings.iterations();
  }

  public AttemptSpec assignment() {
    return attemptSpec;
  }

  /** The number of iterations in all attempts. */
  public long iteration() {
    return iteration;
  }

  public boolean isSuspended() {
    return suspended;
  }

  public boolean hasEnded() {
    return ended;
  }

  /** All steering applied in this attempt, in order, including what was repeated after a resume. */
  public List<Steering> applied() {
    return List.copyOf(applied);
  }

  /** From now on the session does nothing, as if a computation never returned. */
  public void hang() {
    hanging = true;
  }

  /** Ends the session with an error. */
  public void fail(RunError error, boolean hopeless) {
    end(
        hopeless
            ? new SessionOutcome.PermanentFailure(error, iteration)
            : new SessionOutcome.TemporaryFailure(error, iteration));
  }

  void prepare() {
    process.after(READ, this::prepared);
  }

  private void prepared() {
    if (stop || save) {
      end(new SessionOutcome.Stopped(iteration));
    } else if (store.isUnavailable()) {
      process.after(RETRY, this::prepared);
    } else {
      iteration = origin().map(Checkpoint::iteration).orElse(0L);
      saved = iteration;
      listener.ready(new TrainingStart(iteration, HERE, HERE));
    }
  }

  private Optional<Checkpoint> origin() {
    return attemptSpec.checkpoints().stream()
        .filter(store::verifies)
        .findFirst()
        .or(() -> Optional.ofNullable(attemptSpec.startFrom()));
  }

  @Override
  public void begin() {
    if (!begun && !ended) {
      begun = true;
      waiting = false;
      process.after(settings.step(), this::step);
    }
  }

  private void step() {
    if (ended || hanging) {
      return;
    }
    if (stop) {
      end(new SessionOutcome.Stopped(iteration));
    } else if (save) {
      saveAndEnd();
    } else if (!listener.mayTrain()) {
      suspended = true;
    } else if (iteration >= total) {
      end(new SessionOutcome.Finished(result()));
    } else {
      applySteering();
      iteration++;
      steps++;
      if (iteration % settings.iterationsPerEpoch() == 0) {
        int epoch = (int) (iteration / settings.iterationsPerEpoch());
        listener.epochValidated(
            epoch, ScoreMetric.ACCURACY.of((double) iteration / (total + iteration)), 1);
      }
      if (iteration % settings.saveEvery() == 0 && storing == 0 && iteration > saved) {
        store(iteration);
      }
      process.after(settings.step(), this::step);
    }
  }

  /** Repeats the steering that was applied at this iteration, and applies new requests. */
  private void applySteering() {
    for (Steering steering : attemptSpec.steering()) {
      Long after = steering.iteration();
      if (after != null && after == iteration) {
        apply(steering);
      }
    }
    for (Steering steering : pending) {
      if (applied.stream().noneMatch(done -> done.request() == steering.request())) {
        apply(steering);
      }
    }
  }

  private void apply(Steering steering) {
    applied.add(steering.appliedAt(iteration));
    if (steering.key() == SteerKey.EPOCHS) {
      total = Math.max(iteration + 1, ((long) steering.value()) * settings.iterationsPerEpoch());
    }
    listener.steeringApplied(steering.request(), iteration);
  }

  private void store(long at) {
    storing++;
    process.after(
        settings.store(),
        () -> {
          storing--;
          if (!store.isUnavailable() && !hanging) {
            stored(at);
          }
        });
  }

  private void stored(long at) {
    Checkpoint checkpoint =
        new Checkpoint(
            attemptSpec.runId() + "/" + attemptSpec.attempt() + "/" + at,
            1,
            (int) (at / settings.iterationsPerEpoch()) + 1,
            at,
            at % settings.iterationsPerEpoch() == 0 ? (double) at / (total + at) : null,
            null,
            null);
    saved = at;
    store.put(checkpoint);
    listener.checkpointSaved(checkpoint);
  }

  private void saveAndEnd() {
    waiting = true;
    process.after(settings.store(), this::lastStored);
  }

  private void lastStored() {
    if (ended || hanging) {
      return;
    }
    if (store.isUnavailable() && !stop) {
      process.after(RETRY, this::lastStored);
      return;
    }
    if (!store.isUnavailable() && iteration > saved) {
      stored(iteration);
    }
    end(new SessionOutcome.Stopped(iteration));
  }

  private void end(SessionOutcome sessionOutcome) {
    if (!ended) {
      ended = true;
      listener.ended(sessionOutcome);
    }
  }

  @Override
  public void stop() {
    stop = true;
    continueIfSuspended();
  }

  @Override
  public void saveAndStop() {
    save = true;
    continueIfSuspended();
  }

  private void continueIfSuspended() {
    if (!begun && !hanging) {
      process.after(Duration.ZERO, () -> end(new SessionOutcome.Stopped(iteration)));
    } else if (suspended) {
      suspended = false;
      process.after(Duration.ZERO, this::step);
    }
  }

  @Override
  public void recheckPermission() {
    if (suspended && listener.mayTrain()) {
      suspended = false;
      process.after(Duration.ZERO, this::step);
    }
  }

  @Override
  public void steer(List<Steering> wanted) {
    pending = List.copyOf(wanted);
  }

  @Override
  public RunProgress progress() {
    @Nullable Double loss = null;
    return RunProgress.ofOneWorker(
        attemptSpec.runId(),
        attemptSpec.attempt(),
        RunProgress.Phase.TRAINING,
        (int) (iteration / settings.iterationsPerEpoch()) + 1,
        (int) (total / settings.iterationsPerEpoch()),
        iteration,
        total,
        loss,
        null);
  }

  @Override
  public Duration cpuTime() {
    return cpuTime;
  }

  /** Uses the processor without making a step. */
  public void compute(Duration time) {
    cpuTime = cpuTime.plus(time);
  }

  @Override
  public long steps() {
    return steps;
  }

  @Override
  public boolean isWaiting() {
    return waiting;
  }

  private RunResult result() {
    return SampleRecords.runResult(
        "model-of-" + attemptSpec.runId(),
        1,
        1,
        (int) (total / settings.iterationsPerEpoch()),
        iteration,
        0.1,
        0.9,
        0.9,
        0.2,
        List.of(),
        1000,
        new PhaseTimes(0, 1, 0, 0, 0));
  }
}
