package io.trainyard.engine.encoder;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenMapEmbeddingTest {
  private static final ItemShape PICTURE = ItemShape.of(28, 56, 3);
  private static final TokenMapEmbedding STEP = new TokenMapEmbedding(PICTURE);
  private static final float ZERO = 128 * (1f / 255);

  @TempDir static Path folder;

  private static float[] embed(float[] picture) throws IOException {
    try (Embedder embedder = STEP.open(new TinyWeights(folder))) {
      return embedder.embed(List.of(ItemContent.of(picture)))[0];
    }
  }

  /** Returns the columns of tokens that have any value but 0. */
  private static List<Integer> filledColumns(float[] map) {
    return IntStream.range(0, map.length)
        .filter(i -> map[i] != ZERO)
        .mapToObj(i -> i % 4)
        .distinct()
        .sorted()
        .toList();
  }

  @Test
  void givesExactlyTheValuesThatStoredBytesGiveAgain() throws IOException {
    float[] map = embed(SampleItems.pictureItem(PICTURE, 1).numbers());

    assertThat(map).hasSize(STEP.size());
    assertThat(IntStream.range(0, map.length))
        .allMatch(i -> map[i] == Math.round(map[i] * 255) * (1f / 255));
    assertThat(filledColumns(map)).containsExactly(0, 1, 2, 3);
  }

  @Test
  void skipsOnlyTokensThatAreNothingButPadding() throws IOException {
    float[] picture = SampleItems.pictureItem(PICTURE, 1).numbers();
    for (int i = 0; i < picture.length; i++) {
      int column = i / 3 % 56;
      picture[i] = column < 20 || column >= 42 ? 0.1f * (i % 3) : picture[i];
    }

    assertThat(filledColumns(embed(picture))).containsExactly(1, 2);
    assertThat(filledColumns(embed(new float[picture.length]))).isEmpty();
  }
}
