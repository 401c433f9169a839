package io.trainyard.store.embedded;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.store.embedded.Database.Durability;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.table.DatasetTable.DatasetRow;
import io.trainyard.store.table.StoredJson;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

record SqliteDatasets(Database database) implements DatasetTable {
  @Override
  public boolean put(DatasetRow row) {
    String id = row.view().id();
    database.change(
        Durability.AT_ONCE,
        sql -> {
          delete(sql, id);
          sql.update("INSERT INTO datasets VALUES (?, ?)", id, Json.text(row.view()));
          for (String source : row.sources()) {
            addSource(sql, id, source);
          }
        });
    return true;
  }

  @Override
  public void addSource(String id, String source) {
    database.change(Durability.AT_ONCE, sql -> addSource(sql, id, source));
  }

  private static void addSource(Sql sql, String id, String source) throws SQLException {
    sql.update("REPLACE INTO dataset_sources SELECT id, ? FROM datasets WHERE id = ?", source, id);
  }

  @Override
  public Listing list() {
    return new Listing(allWithQuorum(), true);
  }

  /** Returns the datasets sorted by id, as Cassandra does. */
  @Override
  public List<DatasetRow> allWithQuorum() {
    return database.query(
        "SELECT description, (SELECT json_group_array(source) FROM dataset_sources s"
            + " WHERE s.id = d.id) FROM datasets d ORDER BY id",
        row ->
            new DatasetRow(
                StoredJson.read(row.getString(1), DatasetView.class),
                Set.of(StoredJson.read(row.getString(2), String[].class))));
  }

  @Override
  public void remove(String id) {
    database.change(Durability.AT_ONCE, sql -> delete(sql, id));
  }

  private static void delete(Sql sql, String id) throws SQLException {
    sql.update("DELETE FROM datasets WHERE id = ?", id);
    sql.update("DELETE FROM dataset_sources WHERE id = ?", id);
  }
}
