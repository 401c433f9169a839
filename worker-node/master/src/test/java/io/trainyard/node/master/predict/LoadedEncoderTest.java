package io.trainyard.node.master.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.encoder.ChronosTokens;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.PictureEmbedding;
import io.trainyard.system.thread.DaemonThreads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoadedEncoderTest {
  private static final Embedding ACCURATE =
      new PictureEmbedding(Encoder.DINOV2_SMALL, ItemShape.of(4, 4));
  private static final Embedding FAST = new PictureEmbedding(Encoder.RESNET18, ItemShape.of(4, 4));

  private final FakeEncoder fake = new FakeEncoder();

  @AfterEach
  void stop() {
    fake.thread.shutdownNow();
  }

  @Test
  void releasesAnEncoderBeforeItLoadsAnother() {
    Stream.of(ACCURATE, ACCURATE, FAST)
        .forEach(embedding -> fake.loaded.embed(embedding, items(1)));

    assertThat(fake.events).containsExactly("open 384", "close 384", "open 512");
  }

  @Test
  void releasesAnIdleEncoder() {
    fake.loaded.embed(ACCURATE, items(1));

    fake.thread.getQueue().forEach(Runnable::run);

    assertThat(fake.events).containsExactly("open 384", "close 384");
  }

  @Test
  void aForecasterStaysUntilItIsIdle() {
    List<ChronosTokens> constants =
        IntStream.range(0, 999)
            .mapToObj(i -> new ChronosTokens(List.of(new float[] {i}), 1, 1))
            .toList();

    fake.loaded.embed(ACCURATE, items(1));
    fake.loaded.forecast(Encoder.CHRONOS_2, constants.subList(0, 1));
    List<double[]> forecasts = fake.loaded.forecast(Encoder.CHRONOS_2, constants);
    fake.thread.getQueue().forEach(Runnable::run);

    assertThat(fake.events)
        .containsExactly("open 384", "close 384", "open chronos-2", "close chronos-2");
    assertThat(forecasts)
        .extracting(forecast -> (int) forecast[0])
        .isEqualTo(IntStream.range(0, 999).boxed().toList());
  }

  @Test
  void shortRequestTakesItsTurnDuringALongOne() {
    CompletableFuture<List<float[]>> single = new CompletableFuture<>();
    fake.duringBatch =
        () -> {
          if (fake.batches.size() == 1) {
            DaemonThreads.unstarted(
                    "single", () -> single.complete(fake.loaded.embed(ACCURATE, items(1))))
                .start();
            await().until(() -> !fake.thread.getQueue().isEmpty());
          }
        };

    List<float[]> many = fake.loaded.embed(ACCURATE, items(100));

    assertThat(single.join()).hasSize(1);
    assertThat(fake.batches.get(1)).isEqualTo(1);
    assertThat(many)
        .extracting(numbers -> (int) numbers[0])
        .isEqualTo(IntStream.range(0, 100).boxed().toList());
  }

  private static List<ItemContent> items(int count) {
    return IntStream.range(0, count).mapToObj(i -> ItemContent.of(new float[] {i})).toList();
  }
}
