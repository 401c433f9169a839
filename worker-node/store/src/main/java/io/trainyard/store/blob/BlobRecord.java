package io.trainyard.store.blob;

import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A row of the blob table. It is written after the parts, so a blob with a record is complete.
 *
 * @param id the SHA-256 of the raw bytes, in hex
 * @param parts number of rows that hold the stored bytes
 * @param underReplicated whether a write of the blob reached fewer nodes than the replication
 *     factor
 * @param attributes its origin, for people, and marks of garbage collection and repair
 */
public record BlobRecord(
    String id,
    BlobKind kind,
    BlobCompression codec,
    long rawBytes,
    long storedBytes,
    int parts,
    boolean underReplicated,
    Instant storedAt,
    Map<String, String> attributes) {
  public BlobRecord {
    attributes = Map.copyOf(attributes);
  }

  public static final int PART_BYTES = 1 << 20;

  /** The run that stored a model or checkpoint, or for which it was imported. */
  public static final String RUN = "run";

  /** The attempt that stored a model or checkpoint; an imported one has none. */
  public static final String ATTEMPT = "attempt";

  /** When the garbage collector first found no reference to the blob; a put() removes this. */
  public static final String UNREFERENCED_SINCE = "unnamed_since";

  /** When a chunk should have been deleted with its dataset; a put() removes this. */
  public static final String DISCARDED = "discarded";

  /** When it was found that every replica is damaged; a put() writes the bytes again. */
  public static final String DAMAGED_SINCE = "damaged_since";

  /** Names of the datasets that reference a lost blob; a put() removes this. */
  public static final String REFERENCED_BY = "named_by";

  /** The number of parts into which Cassandra cuts this many stored bytes. */
  public static int countParts(long storedBytes) {
    return Math.toIntExact((storedBytes + PART_BYTES - 1) / PART_BYTES);
  }

  /** Returns whether a put() can keep the stored bytes: replicated, intact and referenced. */
  boolean isReusable() {
    return !underReplicated
        && !isDamaged()
        && !attributes.containsKey(UNREFERENCED_SINCE)
        && !attributes.containsKey(DISCARDED);
  }

  /** Returns whether every replica is known to be damaged. */
  public boolean isDamaged() {
    return attributes.containsKey(DAMAGED_SINCE);
  }

  /** Describes the blob for people, with its run or datasets if they are known. */
  public String describe() {
    String what = "%s %.12s".formatted(kind.name().toLowerCase(Locale.ROOT), id);
    String run = attributes.get(RUN);
    String datasets = attributes.getOrDefault(REFERENCED_BY, attributes.getOrDefault("name", ""));
    if (run != null) {
      return what + " of run " + run;
    }
    return datasets.isEmpty() ? what : what + " of dataset " + datasets;
  }

  public BlobRecord withUnderReplicated(boolean lacksReplicas) {
    return new BlobRecord(
        id, kind, codec, rawBytes, storedBytes, parts, lacksReplicas, storedAt, attributes);
  }

  BlobRecord storedAgain(Instant now, Map<String, String> newAttributes) {
    return new BlobRecord(
        id, kind, codec, rawBytes, storedBytes, parts, underReplicated, now, newAttributes);
  }

  /** A null value removes the attribute. */
  public BlobRecord withAttribute(String name, @Nullable String value) {
    Map<String, String> changed = new HashMap<>(attributes);
    changed.compute(name, (key, old) -> value);
    return storedAgain(storedAt, changed);
  }
}
