package io.trainyard.simd.transformer;

import io.trainyard.simd.Threads;
import java.util.ArrayList;
import java.util.List;

/** The layers of a transformer, which several {@link TransformerPass}es may use at a time. */
public final class Transformer {
  private static final int LAYERS_IN_BLOCK = 6;

  final Style style;
  final int width;
  final List<LayerNorm> norms;
  final List<Sublayer> sublayers = new ArrayList<>();
  private final List<LoraLinear> layers;

  public enum Style {
    /** A sublayer adds to the normalised state (post-norm). The result is the sum of all tokens. */
    BERT,
    /** A sublayer adds to the state as it was (pre-norm). The result is the first token. */
    VIT
  }

  /**
   * @param layers for each block: query, key, value, output, and the two of the feed-forward
   *     network
   * @param norms one before each half of a block, and one at the end
   */
  public Transformer(Style style, int heads, List<LoraLinear> layers, List<LayerNorm> norms) {
    this.style = style;
    this.width = norms.get(0).width;
    this.norms = norms;
    this.layers = layers;
    for (int i = 0; i < layers.size(); i += LAYERS_IN_BLOCK) {
      checkWidths(layers.subList(i, i + LAYERS_IN_BLOCK));
      sublayers.add(
          new MultiHeadAttention(
              heads, layers.get(i), layers.get(i + 1), layers.get(i + 2), layers.get(i + 3)));
      sublayers.add(new FeedForward(layers.get(i + 4), layers.get(i + 5)));
    }
  }

  /** Nodes do not check the bounds of vectors. */
  private void checkWidths(List<LoraLinear> block) {
    int hidden = block.get(4).outputSize;
    for (int i = 0; i < block.size(); i++) {
      if (block.get(i).inputSize != (i == 5 ? hidden : width)
          || block.get(i).outputSize != (i == 4 ? hidden : width)
          || norms.stream().anyMatch(norm -> norm.width != width)) {
        throw new IllegalArgumentException("the layers do not fit tokens of " + width + " numbers");
      }
    }
  }

  /** No pass may run meanwhile. */
  public void setAdapters(float[] adapters, Threads threads) {
    threads.forEach(layers.size(), i -> layers.get(i).setAdapter(adapters));
  }

  /**
   * The heap of a pass: about seven times the width for each sublayer, and as much as two more to
   * work in.
   */
  public long bytesPerToken() {
    return 7L * width * Float.BYTES * (sublayers.size() + 2);
  }
}
