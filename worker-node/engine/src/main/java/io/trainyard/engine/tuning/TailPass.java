package io.trainyard.engine.tuning;

import io.trainyard.engine.vectors.SharedThreads;
import io.trainyard.simd.transformer.Transformer;
import io.trainyard.simd.transformer.TransformerPass;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Takes sequences to their embeddings, whose numbers have a mean square of 1, and back. Reusable,
 * and not thread-safe.
 */
final class TailPass {
  /**
   * Limits the activations in the heap. Further tokens, as in a row with several long texts, pass
   * forward twice.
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
      groups.get(groups.size() - 1).add(sequence);
      room -= sequence.length;
    }
    groups.forEach(group -> pooled.addAll(pass.forward(group)));
    return pooled.stream().map(pooledVector -> scaled(pooledVector, pooledVector, 0)).toList();
  }

  /** Takes the error of each embedding. */
  void backward(List<float[]> gradEmbeddings, float[] gradAdapters) {
    int end = gradEmbeddings.size();
    for (int i = groups.size() - 1; i >= 0; i--) {
      if (end < gradEmbeddings.size()) {
        pass.forward(groups.get(i));
      }
      int first = end - groups.get(i).size();
      pass.backward(
          IntStream.range(first, end)
              .mapToObj(at -> normalizeBackward(pooled.get(at), gradEmbeddings.get(at)))
              .toList(),
          gradAdapters);
      end = first;
    }
  }

  /** The length of a result does not matter, so its error has no part along it. */
  private float[] normalizeBackward(float[] pooledVector, float[] gradEmbedding) {
    return scaled(
        gradEmbedding,
        pooledVector,
        dot(gradEmbedding, pooledVector) / dot(pooledVector, pooledVector));
  }

  /** Subtracts a multiple of a result, and divides by its root mean square. */
  private float[] scaled(float[] vector, float[] pooledVector, double multiple) {
    double factor = Math.sqrt(width / dot(pooledVector, pooledVector));
    float[] scaled = new float[width];
    for (int i = 0; i < width; i++) {
      scaled[i] = (float) ((vector[i] - multiple * pooledVector[i]) * factor);
    }
    return scaled;
  }

  private double dot(float[] x, float[] y) {
    double sum = 0;
    for (int i = 0; i < width; i++) {
      sum += (double) x[i] * y[i];
    }
    return sum;
  }
}
