package io.trainyard.store.move;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.store.Stores;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.table.DatasetTable.DatasetRow;
import io.trainyard.store.table.TokenStore;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The small tables: datasets, predict tokens and bookmarks. */
final class TablesPiece implements Piece {
  /** The workers' group is left out with the tasks: the master offers open attempts again. */
  private static final List<String> GROUPS =
      List.of(RecordLog.HISTORY_GROUP, RecordLog.WORKER_START_GROUP);

  @Override
  public String name() {
    return "the datasets, tokens and bookmarks";
  }

  @Override
  public long weight() {
    return 200_000;
  }

  @Override
  public void copy(Stores from, Stores to) {
    for (DatasetRow row : from.datasets().allWithQuorum()) {
      DatasetView view = row.view().withCopies(to.blobs().replicas());
      var _ = to.datasets().put(new DatasetRow(view, row.sources()));
    }
    TokenStore.Content tokens = from.tokens().read();
    tokens.valid().forEach(to.tokens()::add);
    tokens.revoked().forEach(to.tokens()::revoke);
    for (String group : GROUPS) {
      Map<Partition, Long> bookmarks = LogRetry.await(() -> from.log().bookmarks(group));
      if (!bookmarks.isEmpty()) {
        var _ = LogRetry.await(() -> to.log().saveBookmarks(group, bookmarks));
      }
    }
  }

  @Override
  public void addTo(Fingerprint fingerprint, Stores stores) {
    for (DatasetRow row : stores.datasets().allWithQuorum()) {
      fingerprint.add(Json.text(row.view().withCopies(1)), new TreeSet<>(row.sources()));
    }
    TokenStore.Content tokens = stores.tokens().read();
    tokens.valid().forEach(fingerprint::add);
    tokens.revoked().forEach(fingerprint::add);
    for (String group : GROUPS) {
      LogRetry.await(() -> stores.log().bookmarks(group))
          .forEach((partition, offset) -> fingerprint.add(group, partition, offset));
    }
  }
}
