package io.trainyard.node.simulation;

import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingBackend;
import io.trainyard.node.worker.TrainingSession;
import io.trainyard.node.worker.TrainingSessionListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Simulates training in virtual time with fixed delays and without any computation. */
public final class VirtualTrainingBackend implements TrainingBackend {
  private final VirtualProcess process;
  private final VirtualCheckpointStore blobs;
  private final Settings settings;
  private final List<VirtualTrainingSession> sessions = new ArrayList<>();

  /**
   * The simulated training.
   *
   * @param iterations of a run without steering
   * @param iterationsPerEpoch iterations in an epoch
   * @param saveEvery iterations between two checkpoints
   * @param step the duration of an iteration
   * @param store the time to store a checkpoint in the background
   */
  public record Settings(
      long iterations, long iterationsPerEpoch, long saveEvery, Duration step, Duration store) {
    public static Settings usual() {
      return new Settings(100, 20, 10, Duration.ofMillis(500), Duration.ofMillis(200));
    }
  }

  public VirtualTrainingBackend(
      VirtualProcess process, VirtualCheckpointStore blobs, Settings settings) {
    this.process = process;
    this.blobs = blobs;
    this.settings = settings;
  }

  @Override
  public TrainingSession start(AttemptSpec attemptSpec, TrainingSessionListener listener) {
    VirtualTrainingSession session =
        new VirtualTrainingSession(attemptSpec, listener, process, blobs, settings);
    sessions.add(session);
    session.prepare();
    return session;
  }

  /** All sessions so far, in order. */
  public List<VirtualTrainingSession> sessions() {
    return List.copyOf(sessions);
  }

  public VirtualTrainingSession last() {
    return sessions.getLast();
  }

  @Override
  public String device() {
    return "nothing";
  }
}
