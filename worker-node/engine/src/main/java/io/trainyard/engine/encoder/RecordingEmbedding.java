package io.trainyard.engine.encoder;

import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.encoder.signal.RandomConvolutions;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Describes a recording by its response to fixed {@link RandomConvolutions}, at dilations from one
 * step to the whole recording, for its values and for their differences. Nothing in it is trained
 * (docs/decisions/0026-random-convolutions.md). Stored models depend on its exact results.
 */
public record RecordingEmbedding(int channels, int steps) implements Embedding {
  private static final long SEED = 1;
  private static final int DILATIONS = 8;
  private static final int KERNELS = 2 * DILATIONS * RandomConvolutions.KERNELS;
  private static final int MAX_JOB_BYTES = 1_000_000;
  private static final double JOB_GIGAFLOPS = 100;

  /** Pooling one output takes as long as this many operations of a convolution. */
  private static final int FLOPS_OF_POOLING = 300;

  // Encoding a recording takes memory for the kernels' outputs, and for copies of its values.
  private static final long BYTES_PER_STEP = 4_000;

  private static final long BYTES_PER_VALUE = 60;

  @Override
  public void check(ItemShape item) {
    if (!item.equals(ItemShape.of(channels, steps))
        || channels > SeriesPreparation.MAX_CHANNELS
        || steps > SeriesPreparation.MAX_STEPS) {
      throw new IllegalArgumentException("its recordings do not fit items of " + item);
    }
  }

  @Override
  public int size() {
    return KERNELS * RandomConvolutions.FEATURES_OF_KERNEL;
  }

  @Override
  public String id() {
    return "convolutions/1/" + channels + "x" + steps;
  }

  @Override
  public int itemsPerJob() {
    int fitting = MAX_JOB_BYTES / Float.BYTES / size();
    return (int) Math.max(1, Math.min(fitting, JOB_GIGAFLOPS / gigaflopsPerItem()));
  }

  @Override
  public double gigaflopsPerItem() {
    return (2.0 * RandomConvolutions.LENGTH * channels + FLOPS_OF_POOLING) * KERNELS * steps / 1e9;
  }

  @Override
  public Embedder open(WeightsSource weights) throws IOException {
    OnnxGraph graph = OnnxGraph.forEncoders();
    String items = EncoderSession.input(graph, TensorType.FLOAT, List.of(channels * steps));
    return new TensorEmbedder(
        EncoderSession.open(graph, null, addTo(graph, items), size()),
        channels * steps,
        (BYTES_PER_STEP + BYTES_PER_VALUE * channels) * steps);
  }

  /**
   * Adds the convolutions to a graph from {@link OnnxGraph#forEncoders}.
   *
   * @param items the recordings, standardised
   * @return their embeddings
   */
  public String addTo(OnnxGraph graph, String items) {
    String values = graph.reshape(items, -1, channels, steps);
    RandomConvolutions convolutions = new RandomConvolutions(graph, channels, new Random(SEED));
    List<String> features = new ArrayList<>();
    for (String series : List.of(values, differences(graph, values))) {
      for (int i = 0; i < DILATIONS; i++) {
        features.addAll(convolutions.features(series, dilation(i)));
      }
    }
    return graph.concat(1, features);
  }

  /** The dilations grow exponentially, until a kernel spans the recording. */
  private int dilation(int index) {
    double largest = (steps - 1.0) / (RandomConvolutions.LENGTH - 1);
    return (int) StrictMath.pow(largest, index / (DILATIONS - 1.0));
  }

  private String differences(OnnxGraph graph, String values) {
    String time = graph.integers(2);
    String later = graph.apply("Slice", values, graph.integers(1), graph.integers(steps), time);
    String earlier =
        graph.apply("Slice", values, graph.integers(0), graph.integers(steps - 1L), time);
    return graph.apply("Sub", later, earlier);
  }
}
