package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ItemContent;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * MiniLM, all of whose blocks learn. The trunk gives the numbers of a row, and then the padded
 * token ids of each text.
 */
record SplitTextEncoder(Encoder encoder, TextEmbedding whole) implements SplitEncoder {
  @Override
  public int trunkSize() {
    return firstId(whole.table().texts().size());
  }

  private int firstId(int text) {
    return whole.table().itemSize() + text * TextEmbedding.maxTokens(encoder);
  }

  @Override
  public int tokens(float[] ofTrunk) {
    return (int) IntStream.range(firstId(0), ofTrunk.length).filter(at -> ofTrunk[at] >= 0).count();
  }

  /**
   * With the words, the head knows its training items by heart and leaves the encoder nothing to
   * learn.
   */
  @Override
  public boolean ignores(int input) {
    return input >= firstId(0) && input < firstId(0) + HashedWords.SIZE;
  }

  @Override
  public double tailShare() {
    return 1;
  }

  @Override
  public Embedder openTrunk(WeightsSource weights) throws IOException {
    Tokenizer tokenizer =
        new Tokenizer(weights.path(encoder.files().get(1)), TextEmbedding.maxTokens(encoder));
    return new Embedder() {
      @Override
      public float[][] embed(List<ItemContent> items) {
        return items.stream().map(item -> row(item, tokenizer)).toArray(float[][]::new);
      }

      @Override
      public void close() {
        tokenizer.close();
      }
    };
  }

  private float[] row(ItemContent item, Tokenizer tokenizer) {
    float[] row = Arrays.copyOf(item.numbers(), trunkSize());
    Arrays.fill(row, firstId(0), row.length, (float) BertGraph.PADDING);
    for (int text = 0; text < item.texts().size(); text++) {
      long[] ids = tokenizer.ids(item.texts().get(text));
      for (int i = 0; i < ids.length; i++) {
        row[firstId(text) + i] = (float) ids[i];
      }
    }
    return row;
  }

  @Override
  public String addTail(
      OnnxGraph graph, String trunk, WeightsSource weights, Map<String, String> parameters)
      throws IOException {
    SafetensorsFile file = SafetensorsFile.learningIn(graph, weights, encoder(), parameters);
    String numbers = graph.slice(trunk, 1, 0, firstId(0));
    List<String> parts =
        new ArrayList<>(
            List.of(graph.apply("Pad", numbers, graph.integers(0, 0, 0, HashedWords.SIZE))));
    for (int text = 0; text < whole.table().texts().size(); text++) {
      String ids = upToLongest(graph, graph.slice(trunk, 1, firstId(text), firstId(text + 1)));
      parts.add(SentenceEncoder.add(encoder, file, graph.cast(ids, TensorType.INT64)));
    }
    return graph.concat(1, parts);
  }

  private static String upToLongest(OnnxGraph graph, String ids) {
    String largest = graph.reshape(graph.apply("ReduceMax", ids, graph.integers(0)), -1);
    String used = graph.apply("Greater", largest, graph.number(BertGraph.PADDING));
    return graph.add("Compress", List.of(ids, used), OnnxAttribute.of("axis", 1));
  }
}
