package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ItemContent;
import io.trainyard.engine.graph.SafetensorsFile;
import io.trainyard.simd.transformer.Transformer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Splits MiniLM, all of whose blocks are in the tail. The trunk only tokenizes: its output is the
 * tabular features of a row, followed by the padded token ids of each text.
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
  public int tokenCount(float[] trunkOutput) {
    return (int)
        IntStream.range(firstId(0), trunkOutput.length).filter(at -> trunkOutput[at] >= 0).count();
  }

  /**
   * Leaves out the hashed words. With them, the head would overfit the training items and leave the
   * encoder nothing to improve.
   */
  @Override
  public boolean ignores(int input) {
    return input >= firstId(0) && input < firstId(0) + HashedWords.SIZE;
  }

  @Override
  public double tailFraction() {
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
  public Tail tail() {
    List<String> norms = new ArrayList<>(List.of("embeddings.LayerNorm"));
    int blocks = EncoderArchitecture.of(encoder, EncoderArchitecture.ForTexts.class).layers();
    for (int block = 0; block < blocks; block++) {
      String name = "encoder.layer." + block;
      norms.addAll(List.of(name + ".attention.output.LayerNorm", name + ".output.LayerNorm"));
    }
    return new Tail(Transformer.Style.BERT, BertGraph.HEADS, BertGraph.EPSILON, norms, Map.of());
  }

  @Override
  public int tabularSize() {
    return firstId(0);
  }

  @Override
  public List<float[]> sequences(float[] trunkOutput, SafetensorsFile weights) {
    return IntStream.range(0, whole.table().texts().size())
        .mapToObj(text -> IntStream.range(firstId(text), firstId(text + 1)))
        .map(indices -> indices.map(at -> (int) trunkOutput[at]).takeWhile(id -> id >= 0).toArray())
        .map(ids -> embed(ids, weights))
        .toList();
  }

  /**
   * Sums the word, type and position embeddings. They stay in their file, as they can take 400 MB.
   */
  private float[] embed(int[] ids, SafetensorsFile weights) {
    int width = encoder.embeddingSize();
    float[] tokens = weights.readRows(BertGraph.WORD_EMBEDDINGS, width, ids);
    float[] type = weights.readRows(BertGraph.TOKEN_TYPE_EMBEDDINGS, width, 0);
    float[] positions = weights.readRows(BertGraph.POSITION_EMBEDDINGS, tokens.length, 0);
    for (int at = 0; at < tokens.length; at += width) {
      for (int i = 0; i < width; i++) {
        tokens[at + i] += type[i] + positions[at + i];
      }
    }
    return tokens;
  }
}
