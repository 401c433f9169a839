package io.trainyard.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.testing.Samples;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class SqliteLogWriterTest {
  private static final NewRecord RECORD = Samples.record(Partition.JOURNAL, "a");

  @Test
  void aFlushWaitsForWhatFollowsFromTheFutures() {
    LogWriter writer = new SqliteLogWriter("test", all -> List.of(0L), Samples.SOON, Samples.SOON);
    CompletableFuture<Long> handled =
        writer
            .send(RECORD)
            .thenApply(offset -> {
              LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
              return offset;
            });

    writer.flush();

    assertThat(handled).isDone();
    writer.close(Duration.ZERO);
  }

  @Test
  void aRecordFailsWithTheCauseWhenItsTimeIsUp() {
    LogWriter writer =
        new SqliteLogWriter(
            "test",
            all -> {
              throw new LogException("the disk is full", null);
            },
            Duration.ofMillis(100),
            Duration.ZERO);

    assertThatThrownBy(writer.send(RECORD)::join).hasRootCauseMessage("the disk is full");
    writer.close(Duration.ZERO);
  }
}
