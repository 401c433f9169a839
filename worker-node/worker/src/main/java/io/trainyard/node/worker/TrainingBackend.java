package io.trainyard.node.worker;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.run.Run;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Trains attempts. Never blocks. */
public interface TrainingBackend {

  /**
   * Starts to prepare an attempt. When it knows from which state to start, it calls {@link
   * TrainingSessionListener#ready} and waits for {@link TrainingSession#begin}; then it loads the
   * data, trains, evaluates and stores the model. It calls {@link TrainingSessionListener#ended}
   * exactly once, last, whatever happens.
   */
  TrainingSession start(AttemptSpec attemptSpec, TrainingSessionListener listener);

  /** Reserves what a run needs, before its claim. Returns why this worker cannot take the run. */
  default Optional<String> reserve(Run run) {
    return run.isScript() ? Optional.of("runs no scripts") : Optional.empty();
  }

  /** Tells the master why this worker starts no ranks of a script that another has claimed. */
  default void withdraw(Run run, String why) {}

  /** Ends a reservation whose attempt will not start. */
  default void release() {}

  /**
   * Called every second while the worker is free, with the attempt of another worker that it should
   * help with, if any. {@link #start} ends the help.
   */
  default void help(UnaryOperator<Optional<RunToHelp>> choice) {}

  /** Whether that worker's runs get the cores of this computer through another of its workers. */
  default boolean neighbourWorksFor(String workerId) {
    return false;
  }

  /** The id of the run of another worker for which it works at present. Any thread may call. */
  default Optional<String> helpedRun() {
    return Optional.empty();
  }

  /** Returns the hardware that it computes on, as text for people. */
  String device();

  default ScriptOffer scripts() {
    return ScriptOffer.NONE;
  }

  /** How it has spent the time since the last call; null if it does not measure that. */
  default Computer.@Nullable Work work() {
    return null;
  }
}
