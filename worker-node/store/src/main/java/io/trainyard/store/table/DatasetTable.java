package io.trainyard.store.table;

import io.trainyard.contract.dataset.DatasetView;
import java.util.List;
import java.util.Set;

/** The published datasets. Blocking; failures are TrainyardExceptions. Thread-safe. */
public interface DatasetTable {
  /** A row of the table; the sources are digests of the uploads that gave the dataset. */
  record DatasetRow(DatasetView view, Set<String> sources) {
    public DatasetRow {
      sources = Set.copyOf(sources);
    }
  }

  /** The datasets found; not complete if one node answered alone, which may lack some. */
  record Listing(List<DatasetRow> rows, boolean complete) {
    public Listing {
      rows = List.copyOf(rows);
    }
  }

  /** Writes the row; returns false if it has too few replicas. */
  boolean put(DatasetRow row);

  /** Adds the digest of another source that gave the same dataset. */
  void addSource(String id, String source);

  /** The datasets that the reachable replicas know. */
  Listing list();

  default List<DatasetRow> all() {
    return list().rows();
  }

  /** All datasets; throws CASSANDRA_UNAVAILABLE if some could be missing. */
  List<DatasetRow> allWithQuorum();

  void remove(String id);
}
