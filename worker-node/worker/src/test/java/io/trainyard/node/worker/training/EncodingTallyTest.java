package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.EncodingProgress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class EncodingTallyTest {
  private final AtomicLong clock = new AtomicLong();
  private final EncodingTally tally = new EncodingTally(150, 120, clock::get);

  @Test
  void countsStoredItemsAsDoneAndEstimatesNothingAtFirst() {
    assertThat(tally.progress()).isEqualTo(new EncodingProgress(30, 150, null));
    assertThat(tally.plan())
        .isEqualTo("encodes 120 items; the embeddings of 30 more are stored already");
  }

  @Test
  void estimatesTheRestFromAllWorkersWithoutTheTimeOfLoading() {
    clock.addAndGet(Duration.ofSeconds(20).toNanos());
    tally.encoderLoaded();
    clock.addAndGet(Duration.ofSeconds(3).toNanos());
    tally.add("worker-2", 12);
    tally.add("worker-1", 12);
    tally.add("worker-2", 6);

    assertThat(tally.progress()).isEqualTo(new EncodingProgress(60, 150, 9L));
    assertThat(tally.result())
        .isEqualTo("encoded 30 items in 23.0 s: 12 on worker-1, 18 on worker-2");
  }
}
