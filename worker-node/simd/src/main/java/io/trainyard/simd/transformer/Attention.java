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
  public void forward(Activations pass, Tokens all, Tokens wanted, Matrix input, Matrix state) {
    query.forward(pass, wanted, input);
    key.forward(pass, all, input);
    value.forward(pass, all, input);
    Matrix attended = pass.of(this, output.inputs);
    forEachHead(pass, all, wanted, attended, AttentionHead::forward);
    output.addTo(state, pass, wanted, attended);
  }

  @Override
  public void backward(
      Activations pass,
      Tokens all,
      Tokens wanted,
      Matrix input,
      Matrix error,
      @Nullable Matrix inputError,
      float[] gradient) {
    Matrix attendedError = pass.of(Activations.Shared.ATTENDED_ERROR, output.inputs);
    output.backward(pass, wanted, error, attendedError, false);
    output.addGradient(pass, wanted, pass.of(this, output.inputs), error, gradient);
    forEachHead(pass, all, wanted, attendedError, AttentionHead::backward);
    for (AdaptedLinear layer : List.of(query, key, value)) {
      Tokens tokens = layer.equals(query) ? wanted : all;
      layer.backward(pass, tokens, layer.output(pass), inputError, true);
      layer.addGradient(pass, tokens, input, layer.output(pass), gradient);
    }
  }

  /** The work also gets the head's part of a matrix with a row for each query. */
  private void forEachHead(
      Activations pass,
      Tokens all,
      Tokens wanted,
      Matrix other,
      BiConsumer<AttentionHead, Matrix.Block> work) {
    int width = query.outputs / heads;
    Matrix queries = query.output(pass);
    Matrix keys = key.output(pass);
    Matrix values = value.output(pass);
    pass.splitter.split(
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
