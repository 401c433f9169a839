package io.trainyard.engine.encoder;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.item.ItemContent;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes a {@link TextEmbedding}. */
record TextEmbedder(TextEmbedding embedding, @Nullable SentenceEncoder encoder)
    implements Embedder {
  /** Bounds the memory for tokens. */
  private static final int ITEMS_AT_ONCE = 512;

  @Override
  public float[][] embed(List<ItemContent> items) {
    float[][] rows = items.stream().map(this::numbersAndWords).toArray(float[][]::new);
    for (int first = 0; encoder != null && first < rows.length; first += ITEMS_AT_ONCE) {
      List<ItemContent> batch = items.subList(first, Math.min(rows.length, first + ITEMS_AT_ONCE));
      float[][] embeddings =
          encoder.embed(batch.stream().flatMap(item -> item.texts().stream()).toList());
      copyEmbeddings(embeddings, rows, first);
    }
    return rows;
  }

  private float[] numbersAndWords(ItemContent item) {
    TablePreparation table = embedding.table();
    if (item.numbers().length != table.itemSize() || item.texts().size() != table.texts().size()) {
      throw new IllegalArgumentException(
          "an item has %d numbers and %d texts".formatted(table.itemSize(), table.texts().size()));
    }
    float[] row = Arrays.copyOf(item.numbers(), embedding.size());
    float[] words = HashedWords.of(item.texts());
    System.arraycopy(words, 0, row, table.itemSize(), words.length);
    return row;
  }

  private void copyEmbeddings(float[][] embeddings, float[][] rows, int firstRow) {
    int texts = embedding.table().texts().size();
    int start = embedding.table().itemSize() + HashedWords.SIZE;
    for (int i = 0; i < embeddings.length; i++) {
      int size = embeddings[i].length;
      System.arraycopy(
          embeddings[i], 0, rows[firstRow + i / texts], start + i % texts * size, size);
    }
  }

  @Override
  public void close() {
    if (encoder != null) {
      encoder.close();
    }
  }
}
