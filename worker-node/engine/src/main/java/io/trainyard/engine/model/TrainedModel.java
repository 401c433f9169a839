package io.trainyard.engine.model;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.archive.FloatArray;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** A trained network with its provenance. Not thread-safe. */
public final class TrainedModel {
  private static final int MAX_BATCH = 256;

  /** Limits the memory of a batch to that of {@value #MAX_BATCH} pictures of 28 x 28 pixels. */
  private static final int MAX_BATCH_NUMBERS = MAX_BATCH * 28 * 28;

  private final Network network;
  private final ModelProvenance provenance;

  public TrainedModel(Network network, ModelProvenance provenance) {
    this.network = network;
    this.provenance = provenance;
  }

  /**
   * A model that only makes predictions; the state that learning needs is not created.
   *
   * @param parameters writes the parameters straight into the network's memory
   */
  public static TrainedModel forPrediction(ModelProvenance provenance, ParameterReader parameters)
      throws IOException {
    if (provenance.layout().parameters() > NetworkLayout.MAX_TRAINABLE_PARAMETERS) {
      throw tooLargeForPrediction();
    }
    Network network = Network.initialise(provenance.layout(), provenance.hyperparameters());
    try {
      parameters.readInto(network.liveParameters());
      return new TrainedModel(network, provenance);
    } catch (IOException | RuntimeException e) {
      network.release();
      throw e;
    }
  }

  /** The error for models that would take too much memory. */
  public static TrainyardException tooLargeForPrediction() {
    return new TrainyardException(
        ErrorCode.MODEL_TOO_LARGE,
        "The master accepts models of up to "
            + NetworkLayout.MAX_TRAINABLE_PARAMETERS
            + " parameters; download this one to use it elsewhere.");
  }

  /** Reads all parameters of a network. */
  @FunctionalInterface
  public interface ParameterReader {
    void readInto(FloatArray parameters) throws IOException;
  }

  /** Frees the native memory at once; the model cannot be used afterwards. */
  public void release() {
    network.release();
  }

  public Network network() {
    return network;
  }

  public ModelProvenance provenance() {
    return provenance;
  }

  /**
   * Predicts the classes of items.
   *
   * @param items each with one unsigned byte per number of the item's shape
   * @return for each item the probability of each class; they add up to 1
   * @throws IllegalArgumentException if an item has another size
   */
  public float[][] predict(List<byte[]> items) {
    return predictNumbers(items.stream().map(TrainedModel::numbers).toList());
  }

  /** The numbers that a network receives for an item of unsigned bytes: 0 to 1. */
  public static float[] numbers(byte[] item) {
    float[] numbers = new float[item.length];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = (item[i] & 0xFF) * (1f / 255f);
    }
    return numbers;
  }

  /**
   * Predicts the classes of items, of which up to {@link #batchSize()} go through the network
   * together.
   *
   * @param items the numbers that the network receives for each item, in the item's order
   * @return for each item the probability of each class; they add up to 1
   * @throws IllegalArgumentException if an item has another size
   */
  public float[][] predictNumbers(List<float[]> items) {
    int size = network.layout().itemShape().size();
    for (float[] item : items) {
      if (item.length != size) {
        throw new IllegalArgumentException("an item has " + size + " numbers, not " + item.length);
      }
    }
    float[][] probabilities = new float[items.size()][];
    int batchSize = batchSize();
    for (int first = 0; first < items.size(); first += batchSize) {
      predict(
          items.subList(first, Math.min(items.size(), first + batchSize)), probabilities, first);
    }
    return probabilities;
  }

  /** How many items go through the network together; fewer if they are large. */
  public int batchSize() {
    int fitting = MAX_BATCH_NUMBERS / network.layout().itemShape().size();
    return Math.min(MAX_BATCH, Integer.highestOneBit(Math.max(1, fitting)));
  }

  private void predict(List<float[]> items, float[][] into, int first) {
    Batch batch = network.newBatch(items.size());
    items.forEach(batch::add);
    float[] flat = network.predict(batch);
    int classes = network.layout().target().outputs();
    for (int i = 0; i < items.size(); i++) {
      into[first + i] = Arrays.copyOfRange(flat, i * classes, (i + 1) * classes);
    }
  }
}
