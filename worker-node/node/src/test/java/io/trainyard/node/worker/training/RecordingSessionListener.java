package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.score.Score;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingSession;
import io.trainyard.node.worker.TrainingSessionListener;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records the events of one training. Runs on the training thread. */
public final class RecordingSessionListener implements TrainingSessionListener {
  private final Consumer<TrainingSession> beforeStep;
  public final CompletableFuture<SessionOutcome> outcome = new CompletableFuture<>();
  private @Nullable TrainingSession session;
  public final List<Checkpoint> saved = new CopyOnWriteArrayList<>();
  public long resumedFrom;
  public long appliedAfter = -1;

  private RecordingSessionListener(Consumer<TrainingSession> beforeStep) {
    this.beforeStep = beforeStep;
  }

  /**
   * Trains until the session ends.
   *
   * @param beforeStep may send requests to the session
   */
  public static RecordingSessionListener train(
      AttemptSpec attemptSpec,
      EngineTrainingBackend.TrainingResources resources,
      Consumer<TrainingSession> beforeStep) {
    RecordingSessionListener listener = new RecordingSessionListener(beforeStep);
    EngineTrainingSession session = new EngineTrainingSession(attemptSpec, listener, resources);
    listener.session = session;
    session.run();
    return listener;
  }

  public String model() throws Exception {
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
    beforeStep.accept(session());
    return true;
  }

  @Override
  public void steeringApplied(long request, long iteration) {
    appliedAfter = iteration;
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
