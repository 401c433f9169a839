package io.trainyard.node.simulation;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.train.parallel.Round;

/**
 * A network of three numbers, which are different after each different way of learning. They have
 * 20 bits, so that floats and the sums of several of them are exact.
 */
final class VirtualNetwork implements TrainableNetwork {
  private static final int BITS = 20;
  private static final int MASK = (1 << BITS) - 1;

  private int first;
  private int second;
  private int moment;
  private int iteration;
  private int epoch;
  private double learningRate = 1;

  /** Sets everything that learning changes. */
  void set(long value, long iterations, double rate) {
    first = (int) (value >> (2 * BITS)) & MASK;
    second = (int) (value >> BITS) & MASK;
    moment = (int) value & MASK;
    iteration = (int) iterations;
    learningRate = rate;
  }

  long value() {
    return ((long) first << (2 * BITS)) | ((long) second << BITS) | moment;
  }

  void learn(Round round, int share) {
    long mixed = value() * 6364136223846793005L + Double.doubleToLongBits(learningRate) + iteration;
    mixed = (mixed + 31L * share + 1_009L * round.shardCount()) * 0x9E3779B97F4A7C15L;
    set(mixed ^ (mixed >>> 29), iteration + 1L, learningRate);
  }

  @Override
  public double learningRate() {
    return learningRate;
  }

  @Override
  public void setLearningRate(double rate) {
    learningRate = rate;
  }

  @Override
  public NetworkState copyState() {
    return new NetworkState(
        FloatArray.of(new float[] {first, second}),
        FloatArray.of(new float[] {moment}),
        iteration,
        epoch);
  }

  @Override
  public NetworkState liveState() {
    return copyState();
  }

  @Override
  public void restore(NetworkState state) {
    float[] parameters = state.parameters().toArray();
    first = (int) parameters[0];
    second = (int) parameters[1];
    if (state.optimizerState().length() > 0) {
      moment = (int) state.optimizerState().toArray()[0];
    }
    iteration = state.iteration();
    epoch = state.epoch();
  }
}
