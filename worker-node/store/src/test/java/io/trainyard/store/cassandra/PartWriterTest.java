package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.cassandra.session.SlowStoreRetry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PartWriterTest {
  private final RuntimeException timeout = new DriverTimeoutException("2 s");
  private final List<Integer> sent = new ArrayList<>();
  private final Queue<RuntimeException> failuresOfFirstPart = new ArrayDeque<>();
  private Duration waited = Duration.ZERO;
  private final PartWriter writer =
      new PartWriter(
          (part, bytes) -> send(part),
          2,
          new SlowStoreRetry(() -> waited.toNanos(), pause -> waited = waited.plus(pause)));

  @Test
  void sendsNothingNewWhileItRepeatsAPart() {
    failuresOfFirstPart.addAll(List.of(timeout, new NoNodeAvailableException(), timeout));

    assertThat(write(4)).isTrue();

    assertThat(sent).containsExactly(0, 1, 0, 0, 0, 2, 3);
    assertThat(waited).isEqualTo(Duration.ofMillis(500 + 1000 + 2000));
  }

  @Test
  void givesUpAfterTwoMinutesAndSendsNoFurtherPart() {
    failuresOfFirstPart.addAll(Collections.nCopies(1000, timeout));

    assertThatThrownBy(() -> write(400)).isInstanceOf(TrainyardException.class);
    assertThatThrownBy(() -> write(1)).isInstanceOf(IllegalStateException.class);

    assertThat(sent).containsOnly(0, 1);
    assertThat(waited).isEqualTo(Duration.ofMillis(123_500));
  }

  @Test
  void failsAtOnceIfCassandraIsDown() {
    failuresOfFirstPart.add(new NoNodeAvailableException());

    assertThatThrownBy(() -> write(400)).hasCauseInstanceOf(NoNodeAvailableException.class);

    assertThat(sent).containsExactly(0, 1);
    assertThat(waited).isZero();
  }

  private boolean write(int parts) {
    for (int part = 0; part < parts; part++) {
      writer.add(ByteBuffer.allocate(1));
    }
    return writer.finish();
  }

  private CompletionStage<Boolean> send(int part) {
    sent.add(part);
    return part == 0 && !failuresOfFirstPart.isEmpty()
        ? CompletableFuture.failedFuture(failuresOfFirstPart.remove())
        : CompletableFuture.completedFuture(true);
  }
}
