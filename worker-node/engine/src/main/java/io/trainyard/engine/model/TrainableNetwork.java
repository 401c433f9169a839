package io.trainyard.engine.model;

/** What learning changes in a network. Tests replace it to learn without any mathematics. */
public interface TrainableNetwork {
  double learningRate();

  /** Takes effect with the next step; the optimizer's moments stay unchanged. */
  void setLearningRate(double learningRate);

  /** Copies everything that learning changes. */
  NetworkState copyState();

  /**
   * The state without a copy: it is valid until the next step. Whoever writes into it must then
   * {@link #restore} it, which costs nothing.
   */
  NetworkState liveState();

  /** Restores a copy; learning continues as if it had never stopped. */
  void restore(NetworkState state);
}
