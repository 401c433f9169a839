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
 * An {@link Embedding} in two parts for fine-tuning: a frozen <em>trunk</em>, whose output can be
 * cached, and a <em>tail</em> of transformer blocks whose {@link LoraAdapters} are trained.
 */
public sealed interface SplitEncoder permits SplitPictureEncoder, SplitTextEncoder {
  /** Returns nothing if the embedding cannot be fine-tuned. */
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

  /** Returns the number of floats in the trunk's output for an item. */
  int trunkSize();

  /** Returns the number of tokens that the tail processes for an item. */
  int tokenCount(float[] trunkOutput);

  /** Returns the fraction of the encoder's operations that are in the tail. */
  double tailFraction();

  /**
   * Returns whether fine-tuning leaves this input of the head at zero. Its weights must then be
   * zero, too.
   */
  default boolean ignores(int input) {
    return false;
  }

  default int[] usedInputs() {
    return IntStream.range(0, whole().size()).filter(input -> !ignores(input)).toArray();
  }

  /** Loads the trunk, and blocks until it is ready. */
  Embedder openTrunk(WeightsSource weights) throws IOException;

  Tail tail();

  /** Returns the input of the tail for each text or picture of an item, as (tokens, width). */
  List<float[]> sequences(float[] trunkOutput, SafetensorsFile weights);

  /**
   * Returns how many floats at the start of the trunk's output bypass the tail. They are a table's
   * other columns, and the head receives them before the embeddings.
   */
  default int tabularSize() {
    return 0;
  }

  /**
   * What a {@link Transformer} needs besides its linear layers. Tensors are named as in the file of
   * weights.
   *
   * @param scales for some linear layers, the tensor that multiplies their outputs (LayerScale)
   */
  record Tail(
      Transformer.Style style,
      int heads,
      float epsilon,
      List<String> norms,
      Map<String, String> scales) {}
}
