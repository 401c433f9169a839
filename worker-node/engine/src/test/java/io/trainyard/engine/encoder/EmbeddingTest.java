package io.trainyard.engine.encoder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.threads.ComputeThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmbeddingTest {
  @TempDir static Path folder;

  private static float[][] embed(Embedding step, List<ItemContent> items) throws IOException {
    try (Embedder embedder = step.open(new TinyWeights(folder))) {
      return embedder.embed(items);
    }
  }

  private static double meanSquare(float[] numbers, int from, int to) {
    return IntStream.range(from, to)
        .mapToDouble(i -> numbers[i] * numbers[i])
        .average()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"DINOV2_SMALL, 1, 1", "DINOV2_SMALL, 300, 7", "RESNET18, 5, 224", "RESNET18, 48, 64"})
  void aPictureOfAnySizeGivesNumbersOfAboutOne(Encoder encoder, int rows, int columns)
      throws IOException {
    ItemShape shape = ItemShape.of(rows, columns, 3);
    PictureEmbedding step = new PictureEmbedding(encoder, shape);

    float[][] embeddings =
        embed(step, List.of(SampleItems.pictureItem(shape, 1), SampleItems.pictureItem(shape, 2)));

    assertThat(embeddings[0]).hasSize(step.size()).isNotEqualTo(embeddings[1]);
    assertThat(meanSquare(embeddings[0], 0, step.size())).isCloseTo(1, within(1e-4));
  }

  @Test
  void aGreyPictureIsOneWithThreeEqualColours() throws IOException {
    ItemContent grey = SampleItems.pictureItem(ItemShape.of(9, 30), 1);
    float[] colours = new float[3 * grey.numbers().length];
    for (int i = 0; i < colours.length; i++) {
      colours[i] = grey.numbers()[i / 3];
    }

    assertThat(embed(new PictureEmbedding(Encoder.RESNET18, ItemShape.of(9, 30)), List.of(grey))[0])
        .containsExactly(
            embed(
                new PictureEmbedding(Encoder.RESNET18, ItemShape.of(9, 30, 3)),
                List.of(ItemContent.of(colours)))[0],
            within(1e-5f));
  }

  @Test
  void theEmbeddingOfATextDoesNotDependOnTheOthers() throws IOException {
    SplittableRandom random = new SplittableRandom(5);
    List<ItemContent> items =
        Stream.concat(
                SampleItems.TEXTS.stream(), Stream.generate(() -> randomText(random)).limit(520))
            .map(SampleItems::row)
            .toList();
    TextEmbedding step = new TextEmbedding(Optional.of(Encoder.MINILM), SampleItems.table(1));

    try (Embedder embedder = step.open(new TinyWeights(folder))) {
      float[][] together = embedder.embed(items);

      for (int i = 0; i < items.size(); i += i < 10 ? 1 : 12) {
        assertThat(together[i])
            .hasSize(step.size())
            .isEqualTo(embedder.embed(List.of(items.get(i)))[0]);
        assertThat(meanSquare(together[i], 1 + HashedWords.SIZE, step.size()))
            .isCloseTo(1, within(1e-4));
      }
    }
  }

  @Test
  void fiveThreadsGiveTheSameBitsAsOne() throws IOException {
    ItemShape shape = ItemShape.of(20, 30, 3);
    List<ItemContent> pictures =
        IntStream.range(0, 11).mapToObj(seed -> SampleItems.pictureItem(shape, seed)).toList();
    Map<Embedding, List<ItemContent>> cases =
        Map.of(
            new PictureEmbedding(Encoder.RESNET18, shape), pictures,
            new PictureEmbedding(Encoder.DINOV2_SMALL, shape), pictures,
            new RecordingEmbedding(3, 600), pictures,
            new TextEmbedding(Optional.of(Encoder.MINILM), SampleItems.table(1)),
                SampleItems.TEXTS.stream().map(SampleItems::row).toList());

    for (var each : cases.entrySet()) {
      assertThat(embedOn(5, each.getKey(), each.getValue()))
          .as(each.getKey().id())
          .isDeepEqualTo(embedOn(1, each.getKey(), each.getValue()));
    }
  }

  private static float[][] embedOn(int threads, Embedding step, List<ItemContent> items)
      throws IOException {
    ComputeThreads before = new ComputeThreads(threads).install();
    try {
      return embed(step, items);
    } finally {
      before.install().close();
    }
  }

  @Test
  void veryLongRecordingsAreNotEncodedOnEveryThread() throws IOException {
    ComputeThreads before = new ComputeThreads(16).install();
    try (Embedder usual = new RecordingEmbedding(3, 1000).open(new TinyWeights(folder));
        Embedder longest = new RecordingEmbedding(1, 100_000).open(new TinyWeights(folder))) {
      assertThat(usual.maxBatchSize()).isGreaterThanOrEqualTo(16);
      assertThat(longest.maxBatchSize()).isBetween(1, 15);
    } finally {
      before.install().close();
    }
  }

  /** The texts include control characters and halves of surrogate pairs. */
  private static String randomText(SplittableRandom random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(12); i > 0; i--) {
      text.append(
          (char) (random.nextInt(6) == 0 ? random.nextInt(0x10000) : random.nextInt('a', 'z')));
    }
    return text.toString();
  }

  @Test
  void withoutAnEncoderTextsNeedNoWeights() throws IOException {
    TextEmbedding step = new TextEmbedding(Optional.empty(), SampleItems.table(2));
    WeightsSource none =
        file -> {
          throw new IOException("no weights");
        };

    try (Embedder embedder = step.open(none)) {
      float[][] rows =
          embedder.embed(
              List.of(
                  SampleItems.row("Good", ""),
                  SampleItems.row("good", ""),
                  SampleItems.row("", "good")));

      assertThat(rows[0]).hasSize(step.size()).isEqualTo(rows[1]).isNotEqualTo(rows[2]);
    }
  }

  /** Stored models rely on these indices; zlib's crc32 gives them, too. */
  @Test
  void wordsKeepTheirPlaces() {
    float[] expected = new float[HashedWords.SIZE];
    float weight = HashedWords.LENGTH / 2f;
    expected[1184] = weight;
    expected[590] = weight;
    expected[993] = -weight;
    expected[2777] = weight;

    assertThat(HashedWords.of(List.of("Süß! süß"))).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, TextColumn.MAX_COLUMNS})
  void theResultOfAJobHasAtMostAMegabyte(int texts) {
    TextEmbedding step = new TextEmbedding(Optional.of(Encoder.MINILM), SampleItems.table(texts));

    assertThat(step.itemsPerJob() * step.size() * Float.BYTES).isBetween(1, 1_000_000);
  }

  @Test
  void stepsWithOtherNumbersHaveOtherIds() {
    assertThat(
            Stream.<Embedding>of(
                    new TextEmbedding(Optional.empty(), SampleItems.table(1)),
                    new TextEmbedding(Optional.empty(), SampleItems.table(2)),
                    new TextEmbedding(Optional.of(Encoder.MINILM), SampleItems.table(1)),
                    new PictureEmbedding(Encoder.RESNET18, ItemShape.of(4, 6)),
                    new PictureEmbedding(Encoder.RESNET18, ItemShape.of(6, 4)),
                    new PictureEmbedding(Encoder.DINOV2_SMALL, ItemShape.of(6, 4)))
                .map(Embedding::id))
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<!DOCTYPE html><html>Sign in</html>"})
  void anotherFileIsRefused(String content) throws IOException {
    Path page = Files.writeString(folder.resolve("page"), content);

    assertThatThrownBy(
            () -> new PictureEmbedding(Encoder.RESNET18, ItemShape.of(4, 6)).open(file -> page))
        .isInstanceOf(IOException.class)
        .hasMessageEndingWith("is not a file of weights.");
  }
}
