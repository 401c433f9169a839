package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.StoredJson;
import io.trainyard.store.table.StoredMedia;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The entries have a table of their own, because Cassandra reads whole rows from its disk. */
record CassandraMedia(CassandraSession session, HistoryWriter writer) implements MediaTable {
  private static final String INSERT_ITEM =
      "INSERT INTO trainyard.run_media (run_id, name, step, batch_number, place, item)"
          + " VALUES (?, ?, ?, ?, ?, ?)";
  private static final String INSERT_ENTRY =
      "INSERT INTO trainyard.run_media_entries (run_id, name, step, batch_number, place, kind, bytes)"
          + " VALUES (?, ?, ?, ?, ?, ?, ?)";
  private static final String SELECT_ENTRIES =
      "SELECT name, step, batch_number, kind, bytes FROM trainyard.run_media_entries WHERE run_id = ?";
  private static final String SELECT_ITEMS =
      "SELECT item FROM trainyard.run_media WHERE run_id = ? AND ";

  /** The items come first, so that each listed one can be read. */
  @Override
  public void append(String runId, List<StoredMedia> media) {
    CassandraSession.await(
        writer.append(
            media, _ -> runId, one -> session.bind(INSERT_ITEM, row(runId, one, Json.text(one)))));
    CassandraSession.await(
        writer.append(
            media,
            _ -> runId,
            one ->
                session.bind(
                    INSERT_ENTRY, row(runId, one, one.item().kind().name(), one.bytes()))));
  }

  private static Object[] row(String runId, StoredMedia one, Object... rest) {
    return Stream.concat(
            Stream.of(runId, one.item().name(), one.item().step(), one.batch(), one.place()),
            Stream.of(rest))
        .toArray();
  }

  @Override
  public List<Entry> entries(String runId) {
    return session.readAndWait(SELECT_ENTRIES, runId).value().stream()
        .map(CassandraMedia::entry)
        .toList();
  }

  private static Entry entry(Row row) {
    return new Entry(
        Objects.requireNonNull(row.getString(0)),
        row.getLong(1),
        row.getLong(2),
        ScriptMedia.Kind.valueOf(Objects.requireNonNull(row.getString(3))),
        row.getInt(4));
  }

  @Override
  public List<StoredMedia> atStep(String runId, String name, long step) {
    return items("name = ? AND step = ?", runId, name, step);
  }

  @Override
  public List<StoredMedia> after(String runId, String name, long step, long batch, int place) {
    String next = "(name, step, batch_number, place) > (?, ?, ?, ?) LIMIT " + PAGE;
    return items(next, runId, name, step, batch, place);
  }

  private List<StoredMedia> items(String condition, Object... values) {
    return session.readAndWait(SELECT_ITEMS + condition, values).value().stream()
        .map(row -> StoredJson.read(row.getString(0), StoredMedia.class))
        .toList();
  }

  @Override
  public void remove(String runId) {
    session.writeAndWait("DELETE FROM trainyard.run_media_entries WHERE run_id = ?", runId);
    session.writeAndWait("DELETE FROM trainyard.run_media WHERE run_id = ?", runId);
  }
}
