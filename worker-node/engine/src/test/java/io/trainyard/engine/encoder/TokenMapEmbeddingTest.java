package io.trainyard.engine.encoder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.internal.label.Tiles;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.threads.ComputeThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenMapEmbeddingTest {
  private static final ItemShape PICTURE = ItemShape.of(28, 56, 3);
  private static final TokenMapEmbedding STEP =
      TokenMapEmbedding.ofResolution(PICTURE, Tiles.AS_STORED);
  private static final float ZERO = 128 * (1f / 255);

  @TempDir static Path folder;

  private static float[] embed(float[] picture) throws IOException {
    return embed(STEP, picture);
  }

  private static float[] embed(TokenMapEmbedding step, float[] picture) throws IOException {
    try (Embedder embedder = step.open(new TinyWeights(folder))) {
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
  void bothOfTwoThreadsEncodeEvenTheMostTiles() throws IOException {
    ComputeThreads before = new ComputeThreads(2).install();
    TokenMapEmbedding largest = TokenMapEmbedding.ofResolution(ItemShape.of(1260, 1260, 3), 1260);
    try (Embedder embedder = largest.open(new TinyWeights(folder))) {
      assertThat(embedder.maxBatchSize()).isEqualTo(2);
    } finally {
      before.install().close();
    }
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

  @Test
  void aTiledMapIsTheMeanOfEachTileAndTheEnlargedOverview() throws IOException {
    ItemShape wide = ItemShape.of(28, 1036, 3);
    float[] picture = SampleItems.pictureItem(wide, 1).numbers();
    float[] upperRight = new float[14 * 518 * 3];
    for (int row = 0; row < 14; row++) {
      System.arraycopy(picture, (1036 * row + 518) * 3, upperRight, 518 * row * 3, 518 * 3);
    }

    float[] map = embed(TokenMapEmbedding.ofResolution(wide, 1036), picture);

    float[] tile = embed(TokenMapEmbedding.ofResolution(ItemShape.of(14, 518, 3), 518), upperRight);
    float[] overview = embed(TokenMapEmbedding.ofResolution(wide, 518), picture);
    // Column 41 of the map is column 4 of the tile, and lies between 20 and 21 of the overview.
    for (int channel = 0; channel < 384; channel++) {
      float[] parts = {
        tile[37 * channel + 4], overview[37 * channel + 20], overview[37 * channel + 21]
      };
      if (IntStream.range(0, 3).allMatch(i -> parts[i] > 0 && parts[i] < 1)) {
        assertThat(map[2 * 74 * channel + 41])
            .isCloseTo((parts[0] + 0.75f * parts[1] + 0.25f * parts[2]) / 2, within(1.1f / 255));
      }
    }
  }

  @Test
  void onlyAnotherViewOfThePictureHasAnotherId() {
    assertThat(STEP.id())
        .isEqualTo("dinov2-small/tokens1/28x56x3")
        .isEqualTo(TokenMapEmbedding.ofResolution(PICTURE, 56).id())
        .isNotEqualTo(TokenMapEmbedding.ofResolution(PICTURE, 112).id());
  }
}
