package io.trainyard.simd.transformer;

import io.trainyard.simd.Threads;
import java.util.ArrayList;
import java.util.List;

/** The layers of a transformer, which several {@link TransformerPass}es may use at a time. */
public final class Transformer {
  private static final int LINEARS_PER_BLOCK = 6;

  final Style style;
  final int width;
  final List<LayerNorm> norms;
  final List<Sublayer> sublayers = new ArrayList<>();
  private final List<LoraLinear> linears;

  public enum Style {
    /** A sublayer adds to the normalised state (post-norm). The result is the sum of all tokens. */
    BERT,
    /** A sublayer adds to the state as it was (pre-norm). The result is the first token. */
    VIT
  }

  /**
   * @param linears for each block: query, key, value, output, and the two of the feed-forward
   *     network
   * @param norms one before each half of a block, and one at the end
   */
  public Transformer(Style style, int headCount, List<LoraLinear> linears, List<LayerNorm> norms) {
    this.style = style;
    this.width = norms.get(0).width;
    this.norms = norms;
    this.linears = linears;
    for (int i = 0; i < linears.size(); i += LINEARS_PER_BLOCK) {
      checkWidths(linears.subList(i, i + LINEARS_PER_BLOCK));
      sublayers.add(
          new MultiHeadAttention(
              headCount,
              linears.get(i),
              linears.get(i + 1),
              linears.get(i + 2),
              linears.get(i + 3)));
      sublayers.add(new FeedForward(linears.get(i + 4), linears.get(i + 5)));
    }
  }

  /** Nodes do not check the bounds of vectors. */
  private void checkWidths(List<LoraLinear> block) {
    int hiddenSize = block.get(4).outputSize;
    for (int i = 0; i < block.size(); i++) {
      if (block.get(i).inputSize != (i == 5 ? hiddenSize : width)
          || block.get(i).outputSize != (i == 4 ? hiddenSize : width)
          || norms.stream().anyMatch(norm -> norm.width != width)) {
        throw new IllegalArgumentException("the layers do not fit tokens of " + width + " numbers");
      }
    }
  }

  /** No pass may run meanwhile. */
  public void setAdapters(float[] adapters, Threads threads) {
    threads.forEach(linears.size(), i -> linears.get(i).setAdapter(adapters));
  }

  /**
   * The heap of a pass: about seven times the width for each sublayer, and as much as two more to
   * work in.
   */
  public long bytesPerToken() {
    return 7L * width * Float.BYTES * (sublayers.size() + 2);
  }
}
