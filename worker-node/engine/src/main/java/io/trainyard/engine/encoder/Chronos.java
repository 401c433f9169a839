package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.encoder.EncoderArchitecture.ForSeries;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.util.List;

/** Runs the forecaster Chronos-2 in ONNX Runtime. Thread-safe. */
public final class Chronos implements SeriesModel {
  /** This many tokens are enough for matrix products to reach their full speed. */
  private static final int TOKENS_IN_BATCH = 96;

  private final EncoderSession session;

  private Chronos(EncoderSession session) {
    this.session = session;
  }

  /** Loads the model, and blocks until it is ready. */
  public static Chronos open(Encoder encoder, WeightsSource weights) throws IOException {
    ForSeries architecture = EncoderArchitecture.of(encoder, ForSeries.class);
    OnnxGraph graph = OnnxGraph.forEncoders();
    GraphWeights file = GraphWeights.referredToBy(graph, weights, encoder);
    int any = OnnxGraph.ANY_LENGTH;
    String tokens =
        EncoderSession.input(graph, TensorType.FLOAT, List.of(any, any, ChronosTokens.SIZE));
    return new Chronos(EncoderSession.open(file, architecture.graph().add(file, tokens), any));
  }

  /** Groups of the same shape are computed together. */
  @Override
  public List<double[]> forecast(List<ChronosTokens> groups) {
    double[][] forecasts = new double[groups.size()][];
    List<List<Integer>> shapes = groups.stream().map(ChronosTokens::shape).toList();
    List<List<Integer>> batches =
        LengthBuckets.of(shapes, shape -> shape.get(0) * shape.get(1), TOKENS_IN_BATCH);
    ComputeThreads.shared().forEach(batches.size(), i -> run(batches.get(i), groups, forecasts));
    return List.of(forecasts);
  }

  private void run(List<Integer> batch, List<ChronosTokens> groups, double[][] into) {
    List<Integer> shape = groups.get(batch.get(0)).shape();
    FloatBuffer tokens =
        FloatBuffer.allocate(batch.size() * shape.get(0) * shape.get(1) * ChronosTokens.SIZE);
    batch.forEach(group -> groups.get(group).writeTo(tokens));
    float[][] medians =
        session.run(tokens.flip(), batch.size(), shape.get(0), shape.get(1), ChronosTokens.SIZE);
    for (int i = 0; i < batch.size(); i++) {
      into[batch.get(i)] = groups.get(batch.get(i)).forecast(medians[i]);
    }
  }

  @Override
  public void close() {
    session.close();
  }
}
