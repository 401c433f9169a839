package io.trainyard.node.worker.training;

/** Ends the work of the training thread after a stop request. */
final class TrainingStoppedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  TrainingStoppedException() {
    super("the training was stopped", null, false, false);
  }
}
