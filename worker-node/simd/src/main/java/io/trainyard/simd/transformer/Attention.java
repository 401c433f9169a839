package io.trainyard.simd.transformer;

import io.trainyard.simd.Matrix;
import io.trainyard.simd.tile.Tile;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Multi-head self-attention. */
record Attention(
    int heads, AdaptedLinear query, AdaptedLinear key, AdaptedLinear value, AdaptedLinear output)
    implements Sublayer {
  Attention {
    if (query.outputs % (heads * Tile.NARROW) != 0) {
      throw new IllegalArgumentException("no whole tiles in one of " + heads + " heads");
    }
  }

  @Override
  public void forward(Activations memory, Tokens all, Tokens wanted, Matrix input, Matrix state) {
    query.forward(memory, wanted, input);
    key.forward(memory, all, input);
    value.forward(memory, all, input);
    Matrix attended = memory.of(this, output.inputs);
    forEachHead(memory, all, wanted, attended, AttentionHead::forward);
    output.addTo(state, memory, wanted, attended);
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
    Matrix attendedError = memory.of(Activations.Shared.ATTENDED_ERROR, output.inputs);
    output.backward(memory, wanted, error, attendedError, false);
    output.addGradient(memory, wanted, memory.of(this, output.inputs), error, gradient);
    forEachHead(memory, all, wanted, attendedError, AttentionHead::backward);
    for (AdaptedLinear layer : List.of(query, key, value)) {
      Tokens tokens = layer.equals(query) ? wanted : all;
      layer.backward(memory, tokens, layer.output(memory), inputError, true);
      layer.addGradient(memory, tokens, input, layer.output(memory), gradient);
    }
  }

  /** The work also gets the head's part of a matrix with a row for each query. */
  private void forEachHead(
      Activations memory,
      Tokens all,
      Tokens wanted,
      Matrix other,
      BiConsumer<AttentionHead, Matrix.Block> work) {
    int width = query.outputs / heads;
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
