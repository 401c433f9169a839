package io.trainyard.store.blob;

import java.time.Instant;
import java.util.Optional;

/**
 * A record of a blob with the timestamp of its last write. A change of this version is written with
 * the next timestamp, so that any later put() or deletion wins over it.
 *
 * @param writtenAt microseconds, by the clock of the writer
 */
public record TimestampedBlobRecord(BlobRecord blob, long writtenAt) {
  public long nextTimestamp() {
    return writtenAt + 1;
  }

  Optional<Instant> unreferencedSince() {
    return Optional.ofNullable(blob.attributes().get(BlobRecord.UNREFERENCED_SINCE))
        .map(Instant::parse);
  }

  public long timestampAt(Instant moment) {
    return Math.max(nextTimestamp(), toMicros(moment));
  }

  public static long toMicros(Instant moment) {
    return moment.getEpochSecond() * 1_000_000 + moment.getNano() / 1_000;
  }
}
