package io.trainyard.engine.encoder;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.encoder.EncoderArchitecture.ForTexts;
import io.trainyard.engine.graph.OnnxGraph;
import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The input of a network for a row with texts: its tabular features, the {@link HashedWords} of its
 * texts and, with an encoder, the embedding of each text, which has a mean square of 1.
 */
public record TextEmbedding(Optional<Encoder> encoder, TablePreparation table)
    implements Embedding {
  private static final int MAX_JOB_BYTES = 1_000_000;
  private static final double JOB_GIGAFLOPS = 140;
  private static final double BYTES_PER_TOKEN = 4;

  /** Hashing a text takes as long as this many operations of an encoder. */
  private static final double GIGAFLOPS_OF_WORDS = 0.01;

  /** Bounds the memory for tokens. */
  private static final int ITEMS_AT_ONCE = 512;

  /** Returns how many tokens of a text an encoder reads, as its publisher gives it. */
  public static int maxTokens(Encoder encoder) {
    return EncoderArchitecture.of(encoder, ForTexts.class).maxTokens();
  }

  /**
   * Counts the texts that are longer than an encoder reads.
   *
   * @param cut the number of texts that are truncated
   * @param texts the number of texts that are not empty
   * @param maxTokens the length to which they are truncated
   */
  public record CutTexts(int cut, int texts, int maxTokens) {
    /** Counts with the encoder's own tokenizer, and blocks while that is loaded. */
    public static CutTexts count(Encoder encoder, WeightsSource weights, Iterator<String> all)
        throws IOException {
      int maxTokens = TextEmbedding.maxTokens(encoder);
      int cut = 0;
      int texts = 0;
      // One more token tells a text that was cut from one that just fits.
      try (Tokenizer tokenizer =
          new Tokenizer(weights.path(encoder.files().get(1)), maxTokens + 1)) {
        while (all.hasNext()) {
          String text = all.next();
          texts += text.isEmpty() ? 0 : 1;
          cut += tokenizer.ids(text).length > maxTokens ? 1 : 0;
        }
      }
      return new CutTexts(cut, texts, maxTokens);
    }
  }

  @Override
  public void check(ItemShape item) {
    if (encoder.isPresent() && encoder.get().input() != Encoder.Input.TEXTS) {
      throw new IllegalArgumentException(encoder.get().key() + " cannot take texts");
    }
    var _ = TextSlots.of(table); // refuses too many and too large texts
    if (!item.equals(ItemShape.of(table.itemSize()))
        || table.texts().stream().anyMatch(text -> text.meanBytes() < 0)) {
      throw new IllegalArgumentException("its texts do not fit items of " + item);
    }
  }

  @Override
  public int size() {
    int embeddings = table.texts().size() * encoder.map(Encoder::embeddingSize).orElse(0);
    return table.itemSize() + HashedWords.SIZE + embeddings;
  }

  /** The id includes the layout, because a chunk does not say where its tabular features end. */
  @Override
  public String id() {
    return "%s/1/%s+%s"
        .formatted(
            encoder.map(Encoder::key).orElse("words"),
            table.itemSize(),
            table.texts().stream().map(text -> "" + text.bytes()).collect(Collectors.joining("+")));
  }

  @Override
  public int itemsPerJob() {
    int fitting = MAX_JOB_BYTES / Float.BYTES / size();
    return (int) Math.max(1, Math.min(fitting, JOB_GIGAFLOPS / gigaflopsPerItem()));
  }

  @Override
  public double gigaflopsPerItem() {
    return table.texts().stream()
        .mapToDouble(
            text -> GIGAFLOPS_OF_WORDS + encoder.map(used -> gigaflops(used, text)).orElse(0.0))
        .sum();
  }

  private static double gigaflops(Encoder encoder, TextColumn text) {
    int layers = EncoderArchitecture.of(encoder, ForTexts.class).layers();
    double width = encoder.embeddingSize();
    double tokens = Math.min(maxTokens(encoder), 4 + text.meanBytes() / BYTES_PER_TOKEN);
    return layers * tokens * (24 * width * width + 4 * tokens * width) / 1e9;
  }

  @Override
  public Embedder open(WeightsSource weights) throws IOException {
    SentenceEncoder sentences =
        encoder.isPresent() ? SentenceEncoder.open(encoder.get(), weights) : null;
    return new Embedder() {
      @Override
      public float[][] embed(List<ItemContent> items) {
        return TextEmbedding.this.embed(items, sentences);
      }

      @Override
      public void close() {
        if (sentences != null) {
          sentences.close();
        }
      }
    };
  }

  private float[][] embed(List<ItemContent> items, @Nullable SentenceEncoder sentences) {
    float[][] rows = items.stream().map(this::numbersAndWords).toArray(float[][]::new);
    for (int first = 0; sentences != null && first < rows.length; first += ITEMS_AT_ONCE) {
      List<ItemContent> batch = items.subList(first, Math.min(rows.length, first + ITEMS_AT_ONCE));
      float[][] embeddings =
          sentences.embed(batch.stream().flatMap(item -> item.texts().stream()).toList());
      copyEmbeddings(embeddings, rows, first);
    }
    return rows;
  }

  private float[] numbersAndWords(ItemContent item) {
    if (item.numbers().length != table.itemSize() || item.texts().size() != table.texts().size()) {
      throw new IllegalArgumentException(
          "an item has %d numbers and %d texts".formatted(table.itemSize(), table.texts().size()));
    }
    float[] row = Arrays.copyOf(item.numbers(), size());
    float[] words = HashedWords.of(item.texts());
    System.arraycopy(words, 0, row, table.itemSize(), words.length);
    return row;
  }

  private void copyEmbeddings(float[][] embeddings, float[][] rows, int firstRow) {
    int texts = table.texts().size();
    int start = table.itemSize() + HashedWords.SIZE;
    for (int i = 0; i < embeddings.length; i++) {
      int size = embeddings[i].length;
      System.arraycopy(
          embeddings[i], 0, rows[firstRow + i / texts], start + i % texts * size, size);
    }
  }

  /**
   * Adds the encoder with its weights to a graph from {@link OnnxGraph#forEncoders}.
   *
   * @param tokens for each text column a tensor of token ids, in which -1 is padding
   * @return the embeddings of each column; none without an encoder
   */
  public List<String> addTo(OnnxGraph graph, List<String> tokens, WeightsSource weights)
      throws IOException {
    if (encoder.isEmpty()) {
      return List.of();
    }
    GraphWeights file = GraphWeights.containedIn(graph, weights, encoder.get());
    return tokens.stream().map(ids -> SentenceEncoder.add(encoder.get(), file, ids)).toList();
  }
}
