package io.trainyard.store.embedded;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.store.embedded.Database.Durability;
import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.StoredJson;
import io.trainyard.store.table.StoredMedia;
import java.util.List;

/** No write waits for the disk: a power cut that loses it also loses the batch, which is later. */
record SqliteMedia(Database database) implements MediaTable {
  private static final String ORDER = " ORDER BY name, step, batch, place";

  @Override
  public void append(String runId, List<StoredMedia> media) {
    database.change(
        Durability.LATER,
        sql -> {
          for (StoredMedia one : media) {
            sql.update(
                "REPLACE INTO run_media VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                runId,
                one.item().name(),
                one.item().step(),
                one.batch(),
                one.place(),
                one.item().kind().name(),
                one.bytes(),
                Json.text(one));
          }
        });
  }

  @Override
  public List<Entry> entries(String runId) {
    return database.query(
        "SELECT name, step, batch, kind, bytes FROM run_media WHERE run_id = ?" + ORDER,
        row ->
            new Entry(
                row.getString(1),
                row.getLong(2),
                row.getLong(3),
                ScriptMedia.Kind.valueOf(row.getString(4)),
                row.getInt(5)),
        runId);
  }

  @Override
  public List<StoredMedia> atStep(String runId, String name, long step) {
    return items("name = ? AND step = ?" + ORDER, runId, name, step);
  }

  @Override
  public List<StoredMedia> after(String runId, String name, long step, long batch, int place) {
    String next = "(name, step, batch, place) > (?, ?, ?, ?)" + ORDER + " LIMIT " + PAGE;
    return items(next, runId, name, step, batch, place);
  }

  private List<StoredMedia> items(String condition, Object... values) {
    return database.query(
        "SELECT item FROM run_media WHERE run_id = ? AND " + condition,
        row -> StoredJson.read(row.getString(1), StoredMedia.class),
        values);
  }

  @Override
  public void remove(String runId) {
    database.update(Durability.LATER, "DELETE FROM run_media WHERE run_id = ?", runId);
  }
}
