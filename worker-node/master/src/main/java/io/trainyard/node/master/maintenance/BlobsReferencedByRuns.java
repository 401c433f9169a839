package io.trainyard.node.master.maintenance;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.RunBlobIds;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Finds the ids of all blobs that runs reference. Waits until this node has replayed the journal to
 * its end: an older state may lack a new checkpoint, and the garbage collection would delete it.
 * Blocks for a limited time. Thread-safe.
 *
 * @param timeout for the brokers' answer and the replay together
 */
public record BlobsReferencedByRuns(Journal journal, Duration timeout)
    implements Supplier<Set<String>> {

  /** Throws UPGRADE_NEEDED or KAFKA_UNAVAILABLE if the run registry may be out of date. */
  @Override
  public Set<String> get() {
    if (journal.needsUpgrade()) {
      throw new TrainyardException(
          ErrorCode.UPGRADE_NEEDED, "The journal has a record that this version cannot read.");
    }
    try {
      return journal
          .readEndOffset()
          .thenCompose(next -> journal.whenApplied(next - 1))
          .thenApply(RunBlobIds::of)
          .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new TrainyardException(
          ErrorCode.KAFKA_UNAVAILABLE, "The end of the journal is currently unknown.", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrainyardException(
          ErrorCode.KAFKA_UNAVAILABLE, "Reading the journal was interrupted.", e);
    }
  }
}
