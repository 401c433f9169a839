package io.trainyard.node.embedding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.ItemContent;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.node.helper.HelpStoppedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BackgroundEncoderTest {
  @Test
  void stopsWaitingForASlowLoadAndFreesTheEncoderWhenItArrives() {
    CompletableFuture<Embedder> slow = new CompletableFuture<>();
    AtomicBoolean closed = new AtomicBoolean();
    try (BackgroundEncoder<Embedder> loading = BackgroundEncoder.load(slow::get, Embedder::close)) {
      assertThatThrownBy(() ->
              loading.await(() -> {
                throw new HelpStoppedException();
              }))
          .isInstanceOf(HelpStoppedException.class);
    }

    slow.complete(
        new Embedder() {
          @Override
          public float[][] embed(List<ItemContent> items) {
            throw new AssertionError("nobody has this encoder");
          }

          @Override
          public void close() {
            closed.set(true);
          }
        });

    await().untilTrue(closed);
  }

  @Test
  void noErrorLeavesTheTrainingThreadWaiting() {
    BackgroundEncoder<Embedder> loading =
        BackgroundEncoder.load(
            () -> {
              throw new InternalError("a mapped file was cut off");
            },
            Embedder::close);
    AtomicInteger steps = new AtomicInteger();

    assertThatThrownBy(
            () -> loading.await(() -> assertThat(steps.incrementAndGet()).isLessThan(50)))
        .hasMessageContaining("a mapped file was cut off");
  }

  @Test
  void aMissingNativeLibraryIsAFailureThatCountsTowardsTheRetryLimit() {
    BackgroundEncoder<Embedder> loading =
        BackgroundEncoder.load(
            () -> {
              throw new UnsatisfiedLinkError("no onnxruntime");
            },
            Embedder::close);

    assertThatThrownBy(() -> loading.await(() -> {}))
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INTERNAL))
        .hasMessageContainingAll("The encoder cannot be loaded", "no onnxruntime");
  }
}
