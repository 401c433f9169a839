package io.trainyard.store.cassandra;

import io.trainyard.contract.error.TrainyardException;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records that every replica of a blob is damaged. Blocking. Safe for use by any thread. */
final class LostBlobRecorder {
  private static final Logger log = LoggerFactory.getLogger(LostBlobRecorder.class);

  private final BlobTable blobTable;
  private final RepairMarks repairMarks;
  private final Clock clock;

  LostBlobRecorder(BlobTable blobTable, RepairMarks repairMarks, Clock clock) {
    this.blobTable = blobTable;
    this.repairMarks = repairMarks;
    this.clock = clock;
  }

  /** Makes the next put() write the bytes again, and the master report the blob as lost. */
  void recordLoss(String id) {
    try {
      repairMarks.add(RepairMarks.Kind.LOST, id);
      blobTable.findWithQuorum(id).ifPresent(row -> blobTable.markDamaged(row, clock.instant()));
    } catch (TrainyardException e) {
      log.atWarn()
          .addKeyValue("blob", id)
          .setCause(e)
          .log("The loss of a blob could not be recorded");
    }
  }
}
