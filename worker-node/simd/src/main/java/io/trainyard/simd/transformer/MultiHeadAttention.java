package io.trainyard.simd.transformer;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.tile.GemmTile;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Multi-head self-attention without a mask. All matrices have the shape (tokens, width), and each
 * {@link AttentionHead} has headSize = width / headCount of their columns.
 *
 * <pre>
 * context   = concat over the heads of attention(query(input), key(input), value(input))
 * residual += outputProjection(context)
 * </pre>
 *
 * <p>A token attends to all tokens of its own sequence. Queries are computed only for the tokens
 * whose output is needed. Those are all tokens, except in a ViT's last block, where they are the
 * class tokens.
 */
record MultiHeadAttention(
    int headCount, LoraLinear query, LoraLinear key, LoraLinear value, LoraLinear outputProjection)
    implements Sublayer {
  MultiHeadAttention {
    if (query.outputSize % (headCount * GemmTile.NARROW) != 0) {
      throw new IllegalArgumentException("no whole tiles in one of " + headCount + " heads");
    }
  }

  @Override
  public void forward(
      Activations activations,
      Tokens allTokens,
      Tokens outputTokens,
      Matrix input,
      Matrix residual) {
    query.forward(activations, outputTokens, input);
    key.forward(activations, allTokens, input);
    value.forward(activations, allTokens, input);
    Matrix context = activations.matrix(this, outputProjection.inputSize);
    forEachHead(activations, allTokens, outputTokens, context, AttentionHead::forward);
    outputProjection.forwardAdding(residual, activations, outputTokens, context);
  }

  @Override
  public void backward(
      Activations activations,
      Tokens allTokens,
      Tokens outputTokens,
      Matrix input,
      Matrix gradOutput,
      @Nullable Matrix gradInput,
      float[] gradAdapters) {
    Matrix context = activations.matrix(this, outputProjection.inputSize);
    Matrix gradContext =
        activations.matrix(Activations.Shared.GRAD_CONTEXT, outputProjection.inputSize);
    outputProjection.backward(activations, outputTokens, gradOutput, gradContext, false);
    outputProjection.addAdapterGradient(
        activations, outputTokens, context, gradOutput, gradAdapters);
    forEachHead(activations, allTokens, outputTokens, gradContext, AttentionHead::backward);
    // The heads have overwritten the outputs of the three projections with their gradients.
    for (LoraLinear projection : List.of(query, key, value)) {
      Tokens tokens = projection.equals(query) ? outputTokens : allTokens;
      Matrix gradProjection = projection.output(activations);
      projection.backward(activations, tokens, gradProjection, gradInput, true);
      projection.addAdapterGradient(activations, tokens, input, gradProjection, gradAdapters);
    }
  }

  /**
   * Calls the work for each head of each sequence, with that head's block of {@code perQuery}.
   *
   * @param perQuery the context or its gradient, which has a row for each query
   */
  private void forEachHead(
      Activations activations,
      Tokens allTokens,
      Tokens outputTokens,
      Matrix perQuery,
      BiConsumer<AttentionHead, Matrix.Block> work) {
    int headSize = query.outputSize / headCount;
    Matrix queries = query.output(activations);
    Matrix keys = key.output(activations);
    Matrix values = value.output(activations);
    activations.splitter.split(
        headCount,
        1,
        (long) allTokens.rows().length * headSize * headSize,
        (from, to) -> {
          for (int i = 0; i < allTokens.sequences().size(); i++) {
            int[] queryRows = outputTokens.sequences().get(i);
            int[] keyRows = allTokens.sequences().get(i);
            Matrix q = queries.select(queryRows);
            Matrix k = keys.select(keyRows);
            Matrix v = values.select(keyRows);
            Matrix sequenceRows = perQuery.select(queryRows);
            for (int at = from * headSize; at < to * headSize; at += headSize) {
              work.accept(
                  new AttentionHead(
                      q.from(0, at),
                      k.from(0, at),
                      v.from(0, at),
                      queryRows.length,
                      keyRows.length,
                      headSize),
                  sequenceRows.from(0, at));
            }
          }
        });
  }
}
