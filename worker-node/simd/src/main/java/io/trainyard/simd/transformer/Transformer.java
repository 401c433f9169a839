package io.trainyard.simd.transformer;

import io.trainyard.simd.Threads;
import java.util.ArrayList;
import java.util.List;

/**
 * The layers of a transformer encoder. Several {@link TransformerPass}es may use them at a time.
 */
public final class Transformer {
  private static final int LINEARS_PER_BLOCK = 6;

  final Style style;
  final int width;
  final List<LayerNorm> norms;
  final List<Sublayer> sublayers = new ArrayList<>();
  private final List<LoraLinear> linears;

  public enum Style {
    /** Post-norm: a sublayer adds to its normalized input. The result is the sum of all tokens. */
    BERT,
    /** Pre-norm: a sublayer adds to the stream before the norm. The result is the class token. */
    VIT
  }

  /**
   * @param linears six for each block: query, key, value, output, fc1 and fc2
   * @param norms one before each sublayer, and one at the end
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

  /** Refuses shapes that do not fit, because in production the JVM does not check vector bounds. */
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

  /** Reads all adapters from the flat array of parameters. No pass may run meanwhile. */
  public void setAdapters(float[] adapters, Threads threads) {
    threads.forEach(linears.size(), i -> linears.get(i).setAdapter(adapters));
  }

  /**
   * Estimates the heap of a pass: seven times the width for each sublayer, and as much as two more
   * sublayers for working memory.
   */
  public long bytesPerToken() {
    return 7L * width * Float.BYTES * (sublayers.size() + 2);
  }
}
