package io.trainyard.store.cassandra;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.StoreMetrics;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.CorruptBlobException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads each replica of a damaged blob separately, finds the correct bytes and writes them over the
 * damaged ones. Holds only a few parts in memory. Cassandra keeps the larger of two values with
 * equal timestamps, so the correct bytes get a newer timestamp. Blocking. Safe for use by any
 * thread.
 */
final class DamagedBlobRepair {
  private static final Logger log = LoggerFactory.getLogger(DamagedBlobRepair.class);

  /** A read from one node may return the copy of another one, but hardly three times. */
  private static final int MAX_ROUNDS = 3;

  private final PartReplicas nodes;
  private final Consumer<String> lossListener;
  private final Counter damagedCounter;
  private final Counter repairedCounter;
  private final Counter postponedCounter;
  private final Counter lostCounter;

  /**
   * @param lossListener receives the id of each blob of which every replica is damaged
   */
  DamagedBlobRepair(PartReplicas nodes, Consumer<String> lossListener, MeterRegistry meters) {
    this.nodes = nodes;
    this.lossListener = lossListener;
    this.damagedCounter = meters.counter(StoreMetrics.CHUNKS_CORRUPT);
    this.repairedCounter =
        meters.counter(StoreMetrics.BLOBS_DAMAGED, StoreMetrics.OUTCOME, "healed");
    this.postponedCounter =
        meters.counter(StoreMetrics.BLOBS_DAMAGED, StoreMetrics.OUTCOME, "unhealed");
    this.lostCounter = meters.counter(StoreMetrics.BLOBS_DAMAGED, StoreMetrics.OUTCOME, "lost");
  }

  /**
   * Returns access to the correct bytes.
   *
   * @throws CorruptBlobException if no replica has them
   * @throws TrainyardException CASSANDRA_UNAVAILABLE if no reachable replica has them, but another
   *     one may
   */
  IntactBlob repair(BlobRecord blob) {
    damagedCounter.increment();
    for (int round = 1; ; round++) {
      ReplicaScan scan = ReplicaScan.of(blob, nodes);
      Optional<IntactBlob> intact = scan.findIntact();
      if (intact.isPresent() && isRepaired(intact.get(), scan)) {
        return intact.get();
      }
      if (round == MAX_ROUNDS) {
        // All copies are correct: another process has repaired them meanwhile.
        return intact.orElseThrow(() -> unrepairable(blob, scan));
      }
    }
  }

  /** Returns whether the damaged copy was overwritten, or is on a node that is down. */
  private boolean isRepaired(IntactBlob intact, ReplicaScan scan) {
    if (overwriteDamaged(intact, scan)) {
      return true;
    }
    if (!scan.everyNodeAnswered()) {
      postponedCounter.increment();
      return true;
    }
    return false;
  }

  private TrainyardException unrepairable(BlobRecord blob, ReplicaScan scan) {
    if (!scan.everyNodeAnswered()) {
      postponedCounter.increment();
      return new TrainyardException(
          ErrorCode.CASSANDRA_UNAVAILABLE,
          "Blob %s is damaged on every Cassandra node that is up.".formatted(blob.id()));
    }
    lostCounter.increment();
    log.atError().addKeyValue("blob", blob.id()).log("A blob is damaged on every replica");
    lossListener.accept(blob.id());
    return new CorruptBlobException(
        blob.id(), "none of its %d copies is whole; store it again".formatted(scan.copies()));
  }

  /** Returns whether a copy was damaged. */
  private boolean overwriteDamaged(IntactBlob intact, ReplicaScan scan) {
    String id = intact.blob().id();
    try {
      boolean damaged = false;
      for (int from = 0; from < intact.blob().parts(); from += BlobPartTable.PARTS_PER_READ) {
        damaged |= overwriteDamaged(intact, scan, from);
      }
      if (!damaged) {
        return false;
      }
      repairedCounter.increment();
      log.atWarn()
          .addKeyValue("blob", id)
          .log("A damaged blob was repaired from an intact replica");
    } catch (TrainyardException e) {
      postponedCounter.increment();
      log.atWarn()
          .addKeyValue("blob", id)
          .setCause(e)
          .log("A damaged blob was read from an intact replica but could not be repaired yet");
    }
    return true;
  }

  private boolean overwriteDamaged(IntactBlob intact, ReplicaScan scan, int from) {
    List<String> hashes = intact.partHashes();
    int end = Math.min(from + BlobPartTable.PARTS_PER_READ, hashes.size());
    List<ByteBuffer> correct = List.of();
    for (int part = from; part < end; part++) {
      if (scan.isDamaged(part, hashes.get(part))) {
        correct = correct.isEmpty() ? intact.read(from) : correct;
        long newer = scan.newestWriteTime(part) + 1;
        nodes.writeWithQuorum(intact.blob().id(), part, correct.get(part - from), newer);
      }
    }
    return !correct.isEmpty();
  }
}
