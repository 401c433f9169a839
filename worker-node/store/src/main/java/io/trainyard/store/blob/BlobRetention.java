package io.trainyard.store.blob;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Decides whether a blob without a reference is deleted, and when. The delay is short only if the
 * journal shows that the blob is not about to get a reference. Thread-safe.
 *
 * @param ofDeletedRuns how long the models and checkpoints of deleted runs stay
 */
public record BlobRetention(
    DroppedCheckpoints dropped, DeletionEvidence evidence, Duration ofDeletedRuns) {
  static final Delays USUAL = new Delays(Duration.ofHours(1), Duration.ofHours(24));

  /** The delay lets a prediction that has just chosen the checkpoint read it. */
  static final Delays DROPPED = new Delays(Duration.ZERO, Duration.ofMinutes(5));

  /**
   * @param untilMark time between storing a blob and referencing it
   * @param untilDeletion time after the mark
   */
  record Delays(Duration untilMark, Duration untilDeletion) {}

  /** Returns whether a record says that the blob may go once nothing references it. */
  boolean isGivenUp(BlobRecord blob) {
    String run = blob.attributes().get(BlobRecord.RUN);
    return isDropped(blob)
        || blob.attributes().containsKey(BlobRecord.DISCARDED)
        || (run != null && (evidence.isRunDeleted(run) || evidence.hasGivenUp(run, blob.kind())));
  }

  /** Returns a test for blobs that only await deletion. Throws if the references are unknown. */
  public Predicate<BlobRecord> awaitingDeletion(List<Supplier<Set<String>>> references) {
    Set<String> referenced = BlobGarbageCollector.referencedIds(references);
    return blob -> isGivenUp(blob) && !referenced.contains(blob.id());
  }

  Delays of(BlobRecord blob) {
    if (isDropped(blob)) {
      return DROPPED;
    }
    String run = blob.attributes().get(BlobRecord.RUN);
    return run != null && evidence.isRunDeleted(run)
        ? new Delays(Duration.ZERO, ofDeletedRuns)
        : USUAL;
  }

  /** Returns false for an imported copy, which has no attempt and will get a reference. */
  boolean isDropped(BlobRecord blob) {
    return (blob.kind() == BlobKind.CHECKPOINT || blob.kind() == BlobKind.MANIFEST)
        && blob.attributes().containsKey(BlobRecord.ATTEMPT)
        && dropped.contains(blob.id());
  }
}
