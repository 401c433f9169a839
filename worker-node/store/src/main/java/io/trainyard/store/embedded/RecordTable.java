package io.trainyard.store.embedded;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.embedded.Database.Durability;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** The records of all partitions, and the bookmarks. Blocking; throws {@link LogException}. */
record RecordTable(Database database) {
  /** A poll holds at least one record, and stops after this many bytes. */
  private static final int BYTES_PER_READ = 4 << 20;

  private static final int DELETES_PER_TRANSACTION = 5_000;

  /** The offsets of a partition: that of its oldest record, and that which the next one gets. */
  record Range(long first, long end) {
    static final Range EMPTY = new Range(0, 0);
  }

  /** Appends all records or none, and returns their offsets. */
  List<Long> append(List<NewRecord> records, InstantSource clock) {
    boolean synced = records.stream().anyMatch(record -> record.partition().topic().flushed());
    return write(
        synced ? Durability.AT_ONCE : Durability.LATER,
        sql -> {
          long now = clock.millis();
          List<Long> offsets = new ArrayList<>();
          for (NewRecord record : records) {
            offsets.add(insert(sql, record, now));
          }
          return offsets;
        });
  }

  void restore(List<LogRecord> records) {
    change(sql -> {
      for (LogRecord record : records) {
        if (insert(sql, record.content(), record.timestamp()) != record.offset()) {
          throw new LogException(record.partition() + " has other records", null);
        }
      }
    });
  }

  private static long insert(Sql sql, NewRecord record, long at) throws SQLException {
    String topic = record.partition().topic().name();
    int part = record.partition().number();
    long offset =
        sql.number(
            "INSERT INTO partitions VALUES (?, ?, 0, 1) ON CONFLICT DO UPDATE"
                + " SET end_offset = end_offset + 1 RETURNING end_offset - 1",
            topic,
            part);
    sql.update(
        "INSERT INTO records VALUES (?, ?, ?, ?, ?, ?, ?)",
        topic,
        part,
        offset,
        at,
        record.key(),
        record.header(),
        record.value());
    return offset;
  }

  /** Lacks the partitions that have never had a record. */
  Map<Partition, Range> ranges() {
    return toMap(
        "SELECT topic, part, first_offset, end_offset FROM partitions",
        row -> new Range(row.getLong(3), row.getLong(4)));
  }

  /** The next records from this offset on; they start later if older ones were deleted. */
  List<LogRecord> read(Partition partition, long from, int limit) {
    int[] bytes = new int[1];
    return read(sql ->
        sql.queryWhile(
            record -> (bytes[0] += size(record)) < BYTES_PER_READ,
            "SELECT record_offset, at, key, header, value FROM records WHERE topic = ?"
                + " AND part = ? AND record_offset >= ? ORDER BY record_offset LIMIT ?",
            row ->
                new LogRecord(
                    row.getLong(1),
                    row.getLong(2),
                    new NewRecord(partition, row.getString(3), row.getBytes(4), row.getBytes(5))),
            partition.topic().name(),
            partition.number(),
            from,
            limit));
  }

  private static int size(LogRecord record) {
    byte[] value = record.content().value();
    return value == null ? 0 : value.length;
  }

  /** Deletes some of the records before both a time and an offset; false if there is none. */
  boolean deleteOldest(Partition partition, long time, long offset) {
    List<Age> oldest =
        read(sql ->
            sql.queryWhile(
                age -> age.at < time,
                "SELECT record_offset, at FROM records WHERE topic = ? AND part = ?"
                    + " AND record_offset < ? ORDER BY record_offset LIMIT ?",
                row -> new Age(row.getLong(1), row.getLong(2)),
                partition.topic().name(),
                partition.number(),
                offset,
                DELETES_PER_TRANSACTION));
    OptionalLong last = oldest.stream().filter(age -> age.at < time).mapToLong(Age::offset).max();
    last.ifPresent(expired -> skipTo(partition, expired + 1));
    return last.isPresent();
  }

  private record Age(long offset, long at) {}

  /** Deletes the records before an offset. The next record gets at least that offset. */
  void skipTo(Partition partition, long offset) {
    Object[] values = {partition.topic().name(), partition.number(), offset};
    change(sql -> {
      sql.update(
          "INSERT INTO partitions VALUES (?1, ?2, ?3, ?3) ON CONFLICT DO UPDATE"
              + " SET first_offset = max(first_offset, ?3), end_offset = max(end_offset, ?3)",
          values);
      sql.update("DELETE FROM records WHERE topic = ? AND part = ? AND record_offset < ?", values);
    });
  }

  Map<Partition, Long> bookmarks(String group) {
    return toMap(
        "SELECT topic, part, next_offset FROM bookmarks WHERE reader_group = ?",
        row -> row.getLong(3),
        group);
  }

  void saveBookmarks(String group, Map<Partition, Long> offsets) {
    change(sql -> {
      for (Map.Entry<Partition, Long> next : offsets.entrySet()) {
        Partition of = next.getKey();
        sql.update(
            "REPLACE INTO bookmarks VALUES (?, ?, ?, ?)",
            group,
            of.topic().name(),
            of.number(),
            next.getValue());
      }
    });
  }

  /** The number of task readers among the senders of the latest heartbeats after a time. */
  int countTaskReadersSince(long time) {
    return Math.toIntExact(
        read(sql ->
            sql.number(
                "SELECT count(*) FROM task_readers WHERE worker IN (SELECT key FROM"
                    + " (SELECT key, at FROM records WHERE topic = ? AND part = 0"
                    + " ORDER BY record_offset DESC LIMIT 500) WHERE at > ?)",
                Topics.HEARTBEATS.name(),
                time)));
  }

  /** Each worker id keeps one partition of the tasks; after the last one, they are used again. */
  Partition taskPartition(String worker) {
    long number =
        write(
            Durability.LATER,
            sql -> {
              sql.update("INSERT OR IGNORE INTO task_readers (worker) VALUES (?)", worker);
              return sql.number("SELECT part - 1 FROM task_readers WHERE worker = ?", worker);
            });
    return new Partition(Topics.TASKS, (int) (number % Topics.TASKS.partitions()));
  }

  /** The first columns of the query must be the topic and the partition. */
  private <T> Map<Partition, T> toMap(String query, Sql.RowReader<T> value, Object... values) {
    Sql.RowReader<Map.Entry<Partition, T>> entry =
        row ->
            Map.entry(
                new Partition(Topics.valueOf(row.getString(1)), row.getInt(2)), value.read(row));
    return read(sql -> sql.query(query, entry, values)).stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private void change(Database.Change change) {
    try {
      database.change(Durability.LATER, change);
    } catch (TrainyardException e) {
      throw new LogException(e.getMessage(), e);
    }
  }

  private <T> T read(Database.Query<T> query) {
    try {
      return database.read(query);
    } catch (TrainyardException e) {
      throw new LogException(e.getMessage(), e);
    }
  }

  private <T> T write(Durability durability, Database.Query<T> transaction) {
    try {
      return database.write(durability, transaction);
    } catch (TrainyardException e) {
      throw new LogException(e.getMessage(), e);
    }
  }
}
