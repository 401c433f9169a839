package io.trainyard.store.blob;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * What the garbage collector does with each blob. A blob that was given up and has no reference is
 * marked, and deleted if it was neither referenced nor stored again for its {@link BlobRetention}
 * after that. Immutable.
 *
 * @param mark blobs that have no reference now
 * @param delete blobs that have had no reference for long enough
 * @param unmark marked blobs that are referenced again, or that nobody gave up
 */
record GarbageCollectionPlan(
    List<TimestampedBlobRecord> mark,
    List<TimestampedBlobRecord> delete,
    List<TimestampedBlobRecord> unmark) {
  GarbageCollectionPlan {
    mark = List.copyOf(mark);
    delete = List.copyOf(delete);
    unmark = List.copyOf(unmark);
  }

  /**
   * @param referenced ids that are referenced, collected after the blobs were listed
   */
  static GarbageCollectionPlan of(
      Collection<TimestampedBlobRecord> blobs,
      Set<String> referenced,
      BlobRetention retention,
      Instant now) {
    List<TimestampedBlobRecord> mark = new ArrayList<>();
    List<TimestampedBlobRecord> delete = new ArrayList<>();
    List<TimestampedBlobRecord> unmark = new ArrayList<>();
    for (TimestampedBlobRecord version : blobs) {
      boolean marked = version.unreferencedSince().isPresent();
      if (referenced.contains(version.blob().id()) || !retention.isGivenUp(version.blob())) {
        if (marked) {
          unmark.add(version);
        }
      } else if (!marked) {
        if (hasPassed(version.blob().storedAt(), retention.of(version.blob()).untilMark(), now)) {
          mark.add(version);
        }
      } else if (isExpired(version, retention, now)) {
        delete.add(version);
      }
    }
    return new GarbageCollectionPlan(mark, delete, unmark);
  }

  static boolean isExpired(TimestampedBlobRecord version, BlobRetention retention, Instant now) {
    Duration delay = retention.of(version.blob()).untilDeletion();
    return version.unreferencedSince().filter(since -> hasPassed(since, delay, now)).isPresent()
        && hasPassed(version.blob().storedAt(), delay, now);
  }

  private static boolean hasPassed(Instant begin, Duration time, Instant now) {
    return !now.isBefore(begin.plus(time));
  }
}
