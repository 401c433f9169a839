package io.trainyard.node.dataset.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.item.parts.PartSchedule;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FetchedChunksTest {
  private static final int TRAINING_CHUNKS = 3;
  private static final int BROKEN_TEST_CHUNK = 1;

  private final Semaphore downloads = new Semaphore(0);
  private final List<String> started = new CopyOnWriteArrayList<>();
  private final FetchedChunks parts = new FetchedChunks(Source::new, 2, 4);

  @AfterEach
  void close() {
    parts.close();
  }

  @Test
  void partsArriveOneAtATimeInTheOrderOfTheRequest() {
    parts.hold(List.of(2, 0));
    assertThat(parts.holding()).isEqualTo(new PartSchedule.Holding(List.of(), 4));

    downloads.release();
    awaitHolding(2);
    downloads.release();
    awaitHolding(0, 2);
  }

  @Test
  void theItemsOfTheTestSplitFollowTheLastTrainingPart() throws IOException {
    downloads.release(2);
    parts.hold(List.of(1, TRAINING_CHUNKS));
    awaitHolding(1, TRAINING_CHUNKS);

    Batch batch = new Batch(3, new int[0]);
    try (BatchLoader items = parts.select(new int[] {3, 7, 2})) {
      items.next(batch);
    }

    assertThat(IntStream.range(0, 3).map(batch::classOf)).containsExactly(3, 11, 2);
  }

  @Test
  void aHeldPartIsNotFetchedAgainAndAnUnwantedOneNotAtAll() {
    parts.hold(List.of(0, 1));
    parts.hold(List.of(0, 2));
    downloads.release(3);
    awaitHolding(0, 2);

    parts.hold(List.of(2));

    assertThat(parts.holding().parts()).containsExactly(2);
    assertThat(started).containsExactly("TRAINING 0", "TRAINING 2");
  }

  @Test
  void aFailedFetchIsReportedAsAnOutage() {
    downloads.release();
    parts.hold(List.of(TRAINING_CHUNKS + BROKEN_TEST_CHUNK));

    await()
        .untilAsserted(() ->
            assertThatThrownBy(parts::holding)
                .isInstanceOf(TrainyardException.class)
                .hasMessageContaining("no answer"));
  }

  private void awaitHolding(Integer... held) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> parts.holding().parts().equals(List.of(held)));
  }

  /** Chunks of two items, whose class is their index, plus 10 in the test split. */
  private final class Source implements ChunkSource {
    private final Split split;

    Source(Split split) {
      this.split = split;
    }

    @Override
    public int chunks() {
      return TRAINING_CHUNKS;
    }

    @Override
    public Chunk load(int index) throws IOException {
      started.add(split.name() + " " + index);
      downloads.acquireUninterruptibly();
      if (split == Split.TEST && index == BROKEN_TEST_CHUNK) {
        throw new IOException("no answer");
      }
      byte first = (byte) (2 * index + (split == Split.TEST ? 10 : 0));
      return ChunkCodec.of(
              ItemShape.of(1), NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(20))
          .unpack(new byte[] {0, first, 0, 0, (byte) (first + 1), 0});
    }
  }
}
