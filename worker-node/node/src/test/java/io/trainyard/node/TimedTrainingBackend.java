package io.trainyard.node;

import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.node.testing.SampleRecords;
import io.trainyard.node.time.SystemScheduler;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingBackend;
import io.trainyard.node.worker.TrainingSession;
import io.trainyard.node.worker.TrainingSessionListener;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import io.trainyard.node.worker.TrainingSessionListener.TrainingStart;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reports epochs without training. The validation accuracy rises with each epoch, and a learning
 * rate of 0.001 is the best.
 */
final class TimedTrainingBackend implements TrainingBackend, AutoCloseable {
  private static final Duration EPOCH = Duration.ofMillis(50);
  private static final StreamPosition START = new StreamPosition(0, 0);

  private final SystemScheduler thread = new SystemScheduler("timed-training");

  @Override
  public TrainingSession start(AttemptSpec attemptSpec, TrainingSessionListener listener) {
    Session session = new Session(attemptSpec, listener);
    thread.after(Duration.ZERO, () -> listener.ready(new TrainingStart(0, START, START)));
    return session;
  }

  @Override
  public String device() {
    return "timer";
  }

  @Override
  public void close() {
    thread.close();
  }

  /** All changes happen on the backend's thread. */
  private final class Session implements TrainingSession {
    private final AttemptSpec attemptSpec;
    private final TrainingSessionListener listener;
    private final AtomicInteger epoch = new AtomicInteger();
    private boolean ended;

    private Session(AttemptSpec attemptSpec, TrainingSessionListener listener) {
      this.attemptSpec = attemptSpec;
      this.listener = listener;
    }

    @Override
    public void begin() {
      thread.after(EPOCH, this::finishEpoch);
    }

    private void finishEpoch() {
      if (ended) {
        return;
      }
      epoch.incrementAndGet();
      listener.epochValidated(epoch.get(), ScoreMetric.ACCURACY.of(accuracy()), 1);
      if (epoch.get() < epochs()) {
        thread.after(EPOCH, this::finishEpoch);
      } else {
        end(new SessionOutcome.Finished(result()));
      }
    }

    private int epochs() {
      return attemptSpec.spec().training().hyperparameters().epochs();
    }

    private double accuracy() {
      double rate = attemptSpec.spec().training().hyperparameters().learningRate();
      return epoch.get() / (1.0 + epoch.get()) / (1 + Math.abs(Math.log10(rate / 0.001)));
    }

    private RunResult result() {
      PhaseTimes times = new PhaseTimes(0, 0, 0, 0, 0);
      String model = "model of " + attemptSpec.runId();
      return SampleRecords.runResult(
          model, 1, 1, epoch.get(), epoch.get(), 0, accuracy(), accuracy(), 1, List.of(), 1, times);
    }

    private void end(SessionOutcome outcome) {
      if (!ended) {
        ended = true;
        listener.ended(outcome);
      }
    }

    @Override
    public void stop() {
      thread.after(Duration.ZERO, () -> end(new SessionOutcome.Stopped(epoch.get())));
    }

    @Override
    public void saveAndStop() {
      stop();
    }

    @Override
    public void recheckPermission() {
      // It trains without the journal, too.
    }

    @Override
    public void steer(List<Steering> pending) {
      // Its epochs are too short to be changed.
    }

    @Override
    public RunProgress progress() {
      return RunProgress.ofOneWorker(
          attemptSpec.runId(),
          attemptSpec.attempt(),
          RunProgress.Phase.TRAINING,
          epoch.get(),
          epochs(),
          epoch.get(),
          epochs(),
          null,
          null);
    }

    @Override
    public Duration cpuTime() {
      return Duration.ZERO;
    }

    @Override
    public long steps() {
      return epoch.get();
    }

    @Override
    public boolean isWaiting() {
      return false;
    }
  }
}
