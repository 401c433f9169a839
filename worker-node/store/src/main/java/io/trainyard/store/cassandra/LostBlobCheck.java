package io.trainyard.store.cassandra;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobReferences;
import io.trainyard.store.blob.TimestampedBlobRecord;
import io.trainyard.store.cassandra.RepairMarks.Kind;
import io.trainyard.store.cassandra.RepairMarks.Mark;
import java.util.List;
import java.util.Optional;

/** Checks whether lost blobs were stored again or deleted. Blocking; one thread uses it. */
record LostBlobCheck(
    BlobTable blobTable, RepairMarks repairMarks, BlobReferences references, int replicas) {

  /**
   * Returns whether the blob is no longer lost. Then removes its mark, and marks datasets again
   * that could not get all replicas because of it. Otherwise records which datasets reference the
   * blob.
   */
  boolean isResolved(Mark mark) {
    Optional<TimestampedBlobRecord> row = blobTable.findWithQuorum(mark.id());
    if (row.isPresent() && row.get().blob().isDamaged()) {
      recordReferences(row.get());
      return false;
    }
    references.datasetsUsing(mark.id()).stream()
        .filter(dataset -> dataset.copies() < replicas)
        .forEach(dataset -> repairMarks.add(Kind.DATASET, dataset.id()));
    repairMarks.remove(mark);
    return true;
  }

  /** This is done only once, because it reads manifests. */
  private void recordReferences(TimestampedBlobRecord lost) {
    if (!lost.blob().attributes().containsKey(BlobRecord.REFERENCED_BY)) {
      List<DatasetView> datasets = references.datasetsUsing(lost.blob().id());
      blobTable.recordReferences(lost, datasets.stream().map(DatasetView::name).toList());
    }
  }
}
