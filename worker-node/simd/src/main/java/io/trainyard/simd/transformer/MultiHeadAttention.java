package io.trainyard.simd.transformer;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.tile.GemmTile;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Multi-head self-attention. */
record MultiHeadAttention(
    int heads, LoraLinear query, LoraLinear key, LoraLinear value, LoraLinear output)
    implements Sublayer {
  MultiHeadAttention {
    if (query.outputSize % (heads * GemmTile.NARROW) != 0) {
      throw new IllegalArgumentException("no whole tiles in one of " + heads + " heads");
    }
  }

  @Override
  public void forward(Activations memory, Tokens all, Tokens wanted, Matrix input, Matrix state) {
    query.forward(memory, wanted, input);
    key.forward(memory, all, input);
    value.forward(memory, all, input);
    Matrix attended = memory.matrix(this, output.inputSize);
    forEachHead(memory, all, wanted, attended, AttentionHead::forward);
    output.forwardAdding(state, memory, wanted, attended);
  }

  @Override
  public void backward(
      Activations memory,
      Tokens all,
      Tokens wanted,
      Matrix input,
      Matrix error,
      @Nullable Matrix inputError,
      float[] gradient) {
    Matrix attendedError = memory.matrix(Activations.Shared.ATTENDED_ERROR, output.inputSize);
    output.backward(memory, wanted, error, attendedError, false);
    output.addAdapterGradient(
        memory, wanted, memory.matrix(this, output.inputSize), error, gradient);
    forEachHead(memory, all, wanted, attendedError, AttentionHead::backward);
    for (LoraLinear layer : List.of(query, key, value)) {
      Tokens tokens = layer.equals(query) ? wanted : all;
      layer.backward(memory, tokens, layer.output(memory), inputError, true);
      layer.addAdapterGradient(memory, tokens, input, layer.output(memory), gradient);
    }
  }

  /** The work also gets the head's part of a matrix with a row for each query. */
  private void forEachHead(
      Activations memory,
      Tokens all,
      Tokens wanted,
      Matrix other,
      BiConsumer<AttentionHead, Matrix.Block> work) {
    int width = query.outputSize / heads;
    Matrix queries = query.output(memory);
    Matrix keys = key.output(memory);
    Matrix values = value.output(memory);
    memory.splitter.split(
        heads,
        1,
        (long) all.rows().length * width * width,
        (from, to) -> {
          for (int i = 0; i < all.sequences().size(); i++) {
            int[] asking = wanted.sequences().get(i);
            int[] rows = all.sequences().get(i);
            Matrix q = queries.select(asking);
            Matrix k = keys.select(rows);
            Matrix v = values.select(rows);
            Matrix own = other.select(asking);
            for (int at = from * width; at < to * width; at += width) {
              work.accept(
                  new AttentionHead(
                      q.from(0, at),
                      k.from(0, at),
                      v.from(0, at),
                      asking.length,
                      rows.length,
                      width),
                  own.from(0, at));
            }
          }
        });
  }
}
