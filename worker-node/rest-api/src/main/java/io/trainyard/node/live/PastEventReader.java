package io.trainyard.node.live;

import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads the events between two cursors from the log. For one thread at a time. */
final class PastEventReader implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(200);
  private static final long READ_NANOS = Duration.ofSeconds(4).toNanos();
  private static final int RECORDS_PER_READ = 2_000;
  private static final int MIN_RECORDS_PER_SOURCE = 100;

  /** The batches of scripts are a hundred times as large as other records. */
  private static final int BYTES_PER_SOURCE = 2 << 20;

  private final LiveEventDecoder decoder;
  private final LogReader reader;

  PastEventReader(RecordLog log, LiveEventDecoder decoder) {
    this.decoder = decoder;
    this.reader = log.reader("live-past", Reading.CATCH_UP);
  }

  /** Returns the first and the end offsets that the log has for these sources. */
  AvailableRange bounds(List<Integer> sources) {
    List<Partition> requested = sources.stream().map(StreamSources::partition).toList();
    // Kafka's consumer warns about offsets of partitions that are not assigned to it.
    reader.assign(requested);
    return new AvailableRange(
        cursor(reader.firstOffsets(requested)), cursor(reader.endOffsets(requested)));
  }

  record AvailableRange(StreamCursor first, StreamCursor end) {}

  /** Records of one source, in order, up to {@code next}. */
  record SourceEvents(Deque<PastRecord> records, boolean complete, long next) {}

  /** A record: its event, if it has one, and the cursor's offset after it. */
  record PastRecord(long at, long next, Optional<LiveEvent> event) {}

  /** Reads records of each source, at least one if there is one before {@code until}. */
  Map<Integer, SourceEvents> read(List<Integer> sources, StreamCursor from, StreamCursor until) {
    List<Integer> open =
        new ArrayList<>(sources.stream().filter(p -> from.at(p) < until.at(p)).toList());
    Map<Integer, Deque<PastRecord>> records = new HashMap<>();
    open.forEach(source -> records.put(source, new ArrayDeque<>()));
    List<Integer> requested = List.copyOf(open);
    reader.assign(requested.stream().map(StreamSources::partition).toList());
    requested.forEach(source -> reader.seek(StreamSources.partition(source), from.at(source)));
    int enough = Math.max(MIN_RECORDS_PER_SOURCE, RECORDS_PER_READ / Math.max(1, requested.size()));
    long deadline = System.nanoTime() + READ_NANOS;
    Map<Integer, Integer> bytes = new HashMap<>();
    while (!open.isEmpty() && System.nanoTime() < deadline) {
      for (LogRecord record : reader.poll(POLL)) {
        add(record, records, until);
        byte[] value = record.content().value();
        bytes.merge(
            StreamSources.sourceOf(record.partition()),
            value == null ? 0 : value.length,
            Integer::sum);
      }
      open.removeIf(source -> bytes.getOrDefault(source, 0) >= BYTES_PER_SOURCE);
      open.removeIf(source -> of(records, source).size() >= enough || reaches(source, until));
      requested.stream().filter(p -> !open.contains(p)).forEach(this::pause);
    }
    Map<Integer, SourceEvents> eventsBySource = new HashMap<>();
    for (Integer source : requested) {
      eventsBySource.put(
          source, new SourceEvents(of(records, source), reaches(source, until), until.at(source)));
    }
    return eventsBySource;
  }

  private void add(LogRecord record, Map<Integer, Deque<PastRecord>> records, StreamCursor until) {
    int source = StreamSources.sourceOf(record.partition());
    if (record.offset() < until.at(source)) {
      of(records, source)
          .add(
              new PastRecord(
                  record.timestamp(), record.offset() + 1, decoder.decode(source, record)));
    }
  }

  private static Deque<PastRecord> of(Map<Integer, Deque<PastRecord>> records, int source) {
    return Objects.requireNonNull(records.get(source));
  }

  private boolean reaches(int source, StreamCursor until) {
    return reader.position(StreamSources.partition(source)) >= until.at(source);
  }

  private void pause(int source) {
    reader.pause(StreamSources.partition(source));
  }

  private static StreamCursor cursor(Map<Partition, Long> offsets) {
    StreamCursor cursor = StreamCursor.zero();
    offsets.forEach((partition, offset) -> cursor.set(StreamSources.sourceOf(partition), offset));
    return cursor;
  }

  @Override
  public void close() {
    reader.close();
  }
}
