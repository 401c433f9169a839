package io.trainyard.engine.model;

/** The state that training changes in a {@link Network}. Simulations replace it with a fake. */
public interface TrainableNetwork {
  double learningRate();

  /** Sets the rate for the next step. The optimizer's state stays unchanged. */
  void setLearningRate(double learningRate);

  /** Copies the parameters, the optimizer's state and the counters. */
  NetworkState copyState();

  /**
   * Returns the state without copying it; it is valid until the next step. A caller that writes
   * into it must then pass it to {@link #restore}, which copies nothing in that case.
   */
  NetworkState liveState();

  /** Restores a state, after which training continues as if it had never stopped. */
  void restore(NetworkState state);
}
