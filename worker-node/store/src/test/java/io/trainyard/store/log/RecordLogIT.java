package io.trainyard.store.log;

import static io.trainyard.store.testing.Samples.SOON;
import static io.trainyard.store.testing.Samples.append;
import static io.trainyard.store.testing.Samples.take;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.testing.Samples;
import io.trainyard.store.testing.TestStores;
import io.trainyard.store.testing.WithBothStores;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test has partitions of its own. */
@WithBothStores
@SuppressWarnings("NullAway.Init")
class RecordLogIT {
  private static final Duration BRIEFLY = Duration.ofMillis(300);
  private static final List<Partition> PARTITIONS = Partition.allOf(Topics.METRICS, Topics.LOGS);
  private static RecordLog log;
  private static Iterator<Partition> free;

  @Parameter TestStores stores;
  private final Partition partition = free.next();

  @BeforeParameterizedClassInvocation
  static void open(TestStores stores) {
    log = stores.emptyLog();
    free = PARTITIONS.iterator();
  }

  private LogReader assigned(LogReader reader) {
    reader.assign(List.of(partition));
    return reader;
  }

  private static List<String> texts(LogReader reader, int count) {
    return take(reader, count).stream().map(Samples::text).toList();
  }

  @Test
  void numbersRecordsInTheirOrderAndStampsThem() {
    String[] texts = IntStream.range(0, 6_000).mapToObj(i -> "ä" + i).toArray(String[]::new);
    long before = System.currentTimeMillis();

    List<Long> offsets = append(log, partition, texts);

    List<LogRecord> read = Samples.read(log, partition);
    assertThat(offsets).isEqualTo(LongStream.range(0, 6_000).boxed().toList());
    assertThat(read.stream().map(LogRecord::offset).toList()).isEqualTo(offsets);
    assertThat(read.stream().map(Samples::text).toList()).isEqualTo(List.of(texts));
    assertThat(read.get(0).timestamp()).isBetween(before, System.currentTimeMillis());
  }

  @Test
  void keepsMissingEmptyAndLargeValuesAndRefusesLargerOnes() {
    byte[] large = Checksums.toArray(Samples.noise(RecordLog.MAX_RECORD_BYTES - 1_000, 1));
    List<NewRecord> records =
        List.of(
            new NewRecord(partition, null, null, null),
            new NewRecord(partition, "", new byte[0], new byte[0]),
            new NewRecord(partition, "large", new byte[] {1}, large));
    NewRecord tooLarge =
        new NewRecord(partition, null, null, new byte[RecordLog.MAX_RECORD_BYTES + 1]);

    append(log, records);

    assertThatThrownBy(() -> append(log, List.of(tooLarge)))
        .isInstanceOf(CompletionException.class);
    assertThat(Samples.read(log, partition))
        .zipSatisfy(
            records,
            (read, sent) -> {
              assertThat(read.content().key()).isEqualTo(sent.key());
              assertThat(read.content().header()).isEqualTo(sent.header());
              assertThat(Arrays.equals(read.content().value(), sent.value())).isTrue();
            });
  }

  @Test
  void aFlushWritesWhatLingersAndAClosedWriterTakesNothing() {
    LogWriter writer = log.writer("lingering", SOON.multipliedBy(3), SOON);
    CompletableFuture<Long> sent = writer.send(Samples.record(partition, "a"));

    writer.flush();

    assertThat(sent).isCompletedWithValue(0L);
    writer.close(SOON);
    assertThat(writer.send(Samples.record(partition, "b"))).isCompletedExceptionally();
  }

  @Test
  void aReaderAtTheEndWaitsForTheNextRecord() {
    append(log, partition, "old");
    try (LogReader reader = assigned(log.reader("follow", Reading.FOLLOW))) {
      reader.seekToEnd(partition);
      assertThat(reader.position(partition)).isOne();
      assertThat(reader.poll(BRIEFLY)).isEmpty();

      CompletableFuture<Void> sent = soon(() -> append(log, partition, "new"));

      assertThat(texts(reader, 1)).containsExactly("new");
      sent.join();
    }
  }

  private static CompletableFuture<Void> soon(Runnable step) {
    return CompletableFuture.runAsync(
        step,
        CompletableFuture.delayedExecutor(
            BRIEFLY.toMillis(), TimeUnit.MILLISECONDS, DaemonThreads.perTask("test")));
  }

  @Test
  void aWakeUpEndsTheCurrentOrNextPollAndNoOther() {
    try (LogReader reader = assigned(log.reader("woken", Reading.FOLLOW))) {
      reader.wakeup();
      assertThatThrownBy(() -> reader.poll(SOON)).isInstanceOf(LogException.Interrupted.class);

      var _ = soon(reader::wakeup);
      assertThatThrownBy(() -> reader.poll(SOON)).isInstanceOf(LogException.Interrupted.class);

      assertThat(reader.poll(BRIEFLY)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 9})
  void onlyAStrictReaderFailsAtAnOffsetWithoutARecord(long offset) {
    append(log, partition, "a", "b", "c");
    stores.deleteBefore(partition, 2);
    try (LogReader strict = assigned(log.reader("strict", Reading.CATCH_UP));
        LogReader lenient = assigned(log.reader("lenient", Reading.REPLAY))) {
      strict.seek(partition, offset);
      lenient.seek(partition, offset);

      assertThatThrownBy(() -> strict.poll(SOON)).isInstanceOf(LogException.OffsetGone.class);
      assertThat(texts(lenient, 1)).containsExactly("c");
      assertThat(strict.firstOffsets(List.of(partition))).isEqualTo(Map.of(partition, 2L));
      assertThat(strict.endOffsets(List.of(partition))).isEqualTo(Map.of(partition, 3L));
    }
  }

  @Test
  void aGroupGoesOnAtItsBookmark() {
    append(log, partition, "a", "b", "c");
    try (LogReader first = assigned(log.groupReader("first", "group", 2))) {
      assertThat(texts(first, 2)).containsExactly("a", "b");
      assertThat(first.lag(partition)).isOne();
      first.commit(Map.of(partition, 1L));
      await()
          .atMost(SOON)
          .pollInSameThread()
          .until(() -> first.poll(BRIEFLY).isEmpty() && !log.bookmarks("group").join().isEmpty());
    }
    log.saveBookmarks("other", Map.of(partition, 2L)).join();

    try (LogReader same = assigned(log.groupReader("same", "group", 9));
        LogReader other = assigned(log.groupReader("other", "other", 9))) {
      assertThat(texts(same, 2)).containsExactly("b", "c");
      assertThat(texts(other, 1)).containsExactly("c");
    }
    assertThat(log.bookmarks("unknown").join()).isEmpty();
  }

  @Test
  void workersReadTasksOneByOneFromPartitionsOfTheirOwn() {
    try (LogReader one = log.taskReader("worker-1");
        LogReader two = log.taskReader("worker-2")) {
      await()
          .atMost(SOON)
          .pollInSameThread()
          .until(() -> Stream.of(one, two).filter(RecordLogIT::hasPartitions).toList().size() == 2);
      assertThat(one.assignment()).doesNotContainAnyElementsOf(two.assignment());
      Partition own = one.assignment().iterator().next();
      append(log, own, "a", "b");

      assertThat(texts(one, 1)).containsExactly("a");
      one.pause(own);
      one.commit(Map.of(own, 1L));
      assertThat(one.hasPaused()).isTrue();
      assertThat(one.poll(BRIEFLY)).isEmpty();
      assertThat(two.poll(BRIEFLY)).isEmpty();
      append(log, List.of(heartbeat("worker-1"), heartbeat("worker-2"), heartbeat("master")));
      await()
          .atMost(SOON)
          .untilAsserted(() ->
              assertThat(log.status().lag())
                  .isEqualTo(new KafkaStatus.GroupLag(Topics.WORKER_GROUP, 2, 1)));

      one.resume(own);
      assertThat(texts(one, 1)).containsExactly("b");
    }
  }

  private static NewRecord heartbeat(String node) {
    return new NewRecord(Partition.HEARTBEATS, node, null, null);
  }

  private static boolean hasPartitions(LogReader reader) {
    return reader.poll(BRIEFLY).isEmpty() && !reader.assignment().isEmpty();
  }
}
