package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.graph.SafetensorsFile;
import io.trainyard.simd.transformer.Transformer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * An {@link Embedding} in two parts: a frozen trunk, and a tail whose {@link LoraAdapters} learn.
 */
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
  int tokenCount(float[] trunkOutput);

  /** The part of the encoder's operations that the tail has. */
  double tailFraction();

  /**
   * Whether the tail gives zero for this input of the head, whose weights must then be zero, too.
   */
  default boolean ignores(int input) {
    return false;
  }

  default int[] usedInputs() {
    return IntStream.range(0, whole().size()).filter(input -> !ignores(input)).toArray();
  }

  /** Blocking. */
  Embedder openTrunk(WeightsSource weights) throws IOException;

  Tail tail();

  /** The tokens of each text or picture of an item, as they enter the tail. */
  List<float[]> sequences(float[] trunkOutput, SafetensorsFile weights);

  /** How many of the trunk's first numbers go straight to the head, before the embeddings. */
  default int tabularSize() {
    return 0;
  }

  /**
   * What a {@link Transformer} needs beside the linear layers that have {@link LoraAdapters}, by
   * the names in the file of weights.
   *
   * @param scales for some linear layers, the tensor that multiplies their outputs
   */
  record Tail(
      Transformer.Style style,
      int heads,
      float epsilon,
      List<String> norms,
      Map<String, String> scales) {}
}
