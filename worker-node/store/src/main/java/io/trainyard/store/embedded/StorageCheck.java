package io.trainyard.store.embedded;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.HealthCheck;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobReferences;
import io.trainyard.store.blob.TimestampedBlobRecord;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the database, and reports blobs whose files are damaged. */
record StorageCheck(Database database, SqliteBlobRecords records) {
  private static final Logger LOG = LoggerFactory.getLogger(StorageCheck.class);
  private static final String NAME = "storage";
  private static final int MAX_DESCRIPTIONS = 3;

  HealthCheck healthCheck() {
    return new HealthCheck(
        NAME, true, "No run can start or end, and nothing is stored.", this::check);
  }

  /** DOWN while writes fail, as on a full disk. The master writes a probe every two seconds. */
  private Health.Dependency check() {
    long began = System.nanoTime();
    List<String> lost = records.damaged().stream().map(row -> row.blob().describe()).toList();
    double millis = (System.nanoTime() - began) / 1e6;
    Optional<String> failure = database.lastWriteFailure();
    if (failure.isPresent()) {
      return Health.Dependency.of(NAME, Health.State.DOWN, null, failure.get());
    } else if (lost.isEmpty()) {
      return Health.Dependency.of(NAME, Health.State.UP, millis, null);
    }
    List<String> some = lost.subList(0, Math.min(lost.size(), MAX_DESCRIPTIONS));
    CodedReason why = CodedReason.of(ReasonCode.DATA_LOST, Words.first(some, lost.size()));
    return new Health.Dependency(NAME, Health.State.DEGRADED, millis, why.sentence(), List.of(why));
  }

  /** Records for people which datasets use a lost blob, and returns the number of such blobs. */
  OptionalInt nameUsersOfLostBlobs(BlobReferences references) {
    try {
      List<TimestampedBlobRecord> lost = records.damaged();
      for (TimestampedBlobRecord row : lost) {
        if (!row.blob().attributes().containsKey(BlobRecord.REFERENCED_BY)) {
          String names =
              references.datasetsUsing(row.blob().id()).stream()
                  .map(DatasetView::name)
                  .collect(Collectors.joining(", "));
          records.setAttribute(row, BlobRecord.REFERENCED_BY, names);
        }
      }
      return OptionalInt.of(lost.size());
    } catch (TrainyardException e) {
      LOG.atDebug().setCause(e).log("The lost blobs are counted later");
      return OptionalInt.empty();
    }
  }
}
