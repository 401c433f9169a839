package io.trainyard.store.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.store.Stores;
import io.trainyard.store.cassandra.DatasetRowFixture;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.table.DatasetTable.DatasetRow;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Small data for the tests of stores, and ways to write and read it. */
public final class Samples {
  public static final Duration SOON = Duration.ofSeconds(60);
  public static final Instant NOON = Instant.parse("2026-11-23T12:00:00Z");

  private Samples() {}

  public static ByteBuffer noise(int size, long seed) {
    byte[] bytes = new byte[size];
    new Random(seed).nextBytes(bytes);
    return ByteBuffer.wrap(bytes);
  }

  public static NewRecord record(Partition partition, String text) {
    return new NewRecord(partition, "key", new byte[] {'1'}, text.getBytes(UTF_8));
  }

  public static String text(LogRecord record) {
    return new String(Objects.requireNonNull(record.content().value()), UTF_8);
  }

  /** Returns the offsets, once all records are written. */
  public static List<Long> append(RecordLog log, List<NewRecord> records) {
    LogWriter writer = log.writer("test", SOON, Duration.ZERO);
    List<CompletableFuture<Long>> sent = records.stream().map(writer::send).toList();
    writer.close(SOON);
    return sent.stream().map(CompletableFuture::join).toList();
  }

  public static List<Long> append(RecordLog log, Partition partition, String... texts) {
    return append(log, Stream.of(texts).map(text -> record(partition, text)).toList());
  }

  /** Polls until it has at least this many records. */
  public static List<LogRecord> take(LogReader reader, long count) {
    List<LogRecord> records = new ArrayList<>();
    while (records.size() < count) {
      List<LogRecord> more = reader.poll(SOON);
      assertThat(more).as("after %d records", records.size()).isNotEmpty();
      records.addAll(more);
    }
    return records;
  }

  /** All that the partition has. */
  public static List<LogRecord> read(RecordLog log, Partition partition) {
    try (LogReader reader = log.reader("test", Reading.REPLAY)) {
      reader.assign(List.of(partition));
      return take(reader, log.endOffset(partition).join() - reader.position(partition));
    }
  }

  public static Metric point(String run, int attempt, long sequence) {
    return new Metric.Iteration(
        run,
        attempt,
        sequence,
        "worker-1",
        1,
        2,
        sequence * 10,
        1000,
        0.5,
        1234.5,
        NOON,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** More lines than a page, of which three at a time have the same attempt and sequence. */
  public static List<LogLine> longLog(String run) {
    return IntStream.range(0, 2_600)
        .mapToObj(i ->
            new LogLine("node-" + i % 3, run, 1 + i / 1_500, i / 3, "INFO", "a", "ü" + i, NOON))
        .toList();
  }

  public static List<LogLine> lines(Stores stores, String run) {
    List<LogLine> lines = new ArrayList<>();
    stores.history().forEachLine(run, lines::add);
    return lines;
  }

  public static DatasetRow dataset(String id, String name) {
    return DatasetRowFixture.underReplicated(id, name);
  }
}
