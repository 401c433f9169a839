package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.graph.OnnxGraph;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** An {@link Embedding} in two parts: a frozen trunk, and a tail whose {@link Adapters} learn. */
public sealed interface SplitEncoder permits SplitPictureEncoder, SplitTextEncoder {
  /** Empty if the embedding cannot be fine-tuned. */
  static Optional<SplitEncoder> of(Embedding embedding) {
    if (embedding instanceof TextEmbedding texts) {
      return texts
          .encoder()
          .filter(Encoder::isTunable)
          .map(encoder -> new SplitTextEncoder(encoder, texts));
    }
    return embedding instanceof PictureEmbedding pictures
            && pictures.encoder() == Encoder.DINOV2_SMALL
        ? Optional.of(new SplitPictureEncoder(pictures))
        : Optional.empty();
  }

  Encoder encoder();

  Embedding whole();

  /** How many numbers the trunk gives for an item. */
  int trunkSize();

  /** How many tokens the tail finds in these numbers. */
  int tokens(float[] ofTrunk);

  /** The part of the encoder's operations that the tail has. */
  double tailShare();

  /**
   * Whether the tail gives zero for this input of the head, whose weights must then be zero, too.
   */
  default boolean ignores(int input) {
    return false;
  }

  /** Blocking. */
  Embedder openTrunk(WeightsSource weights) throws IOException;

  /**
   * Adds the tail to a graph that refers to the file of weights.
   *
   * @param trunk (item, number)
   * @param parameters tensors by name, which include the adapters
   * @return what the head receives: (item, number)
   */
  String addTail(
      OnnxGraph graph, String trunk, WeightsSource weights, Map<String, String> parameters)
      throws IOException;
}
