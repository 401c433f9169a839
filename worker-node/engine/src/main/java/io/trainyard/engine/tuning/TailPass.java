package io.trainyard.engine.tuning;

import io.trainyard.engine.vectors.SharedThreads;
import io.trainyard.simd.transformer.Transformer;
import io.trainyard.simd.transformer.TransformerPass;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The forward and backward pass from sequences of shape (tokens, width) to their embeddings. An
 * embedding is the transformer's pooled vector, divided by its root mean square. A pass can be
 * reused, and is not thread-safe.
 */
final class TailPass {
  /**
   * Limits the activations in the heap. Further tokens, as in a row with several long texts, form
   * further groups, and the backward pass repeats the forward pass of all groups but the last.
   */
  static final int MAX_TOKENS = 416;

  private final TransformerPass pass;
  private final int width;
  private final List<List<float[]>> groups = new ArrayList<>();
  private final List<float[]> pooled = new ArrayList<>();

  TailPass(Transformer transformer, int width) {
    this.pass = new TransformerPass(transformer, SharedThreads.INSTANCE);
    this.width = width;
  }

  List<float[]> forward(List<float[]> sequences) {
    groups.clear();
    pooled.clear();
    int room = 0;
    for (float[] sequence : sequences) {
      if (sequence.length > room) {
        groups.add(new ArrayList<>());
        room = MAX_TOKENS * width;
      }
      groups.getLast().add(sequence);
      room -= sequence.length;
    }
    groups.forEach(group -> pooled.addAll(pass.forward(group)));
    return pooled.stream().map(this::rmsNormalize).toList();
  }

  /** Adds to gradAdapters, for the gradient of each embedding of the last {@link #forward}. */
  void backward(List<float[]> gradEmbeddings, float[] gradAdapters) {
    int end = gradEmbeddings.size();
    for (int i = groups.size() - 1; i >= 0; i--) {
      if (end < gradEmbeddings.size()) {
        pass.forward(groups.get(i));
      }
      int first = end - groups.get(i).size();
      pass.backward(
          IntStream.range(first, end)
              .mapToObj(at -> rmsNormalizeBackward(pooled.get(at), gradEmbeddings.get(at)))
              .toList(),
          gradAdapters);
      end = first;
    }
  }

  private float[] rmsNormalize(float[] pooledVector) {
    return subtractAndDivideByRms(pooledVector, pooledVector, 0);
  }

  /**
   * Returns the gradient of a pooled vector. Its length does not affect the embedding, so the
   * gradient has no component along it.
   */
  private float[] rmsNormalizeBackward(float[] pooledVector, float[] gradEmbedding) {
    return subtractAndDivideByRms(
        gradEmbedding,
        pooledVector,
        dot(gradEmbedding, pooledVector) / dot(pooledVector, pooledVector));
  }

  /** Returns {@code (vector - multiple * pooledVector) / rootMeanSquare(pooledVector)}. */
  private float[] subtractAndDivideByRms(float[] vector, float[] pooledVector, double multiple) {
    double factor = Math.sqrt(width / dot(pooledVector, pooledVector));
    float[] result = new float[width];
    for (int i = 0; i < width; i++) {
      result[i] = (float) ((vector[i] - multiple * pooledVector[i]) * factor);
    }
    return result;
  }

  private double dot(float[] x, float[] y) {
    double sum = 0;
    for (int i = 0; i < width; i++) {
      sum += (double) x[i] * y[i];
    }
    return sum;
  }
}
