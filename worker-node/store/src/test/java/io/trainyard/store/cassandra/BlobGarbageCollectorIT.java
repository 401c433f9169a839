package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.StoreMetrics;
import io.trainyard.store.blob.BlobGarbageCollector;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRetention;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.DroppedCheckpoints;
import io.trainyard.store.blob.EmbeddingKey;
import io.trainyard.store.blob.EmbeddingTable;
import io.trainyard.store.blob.TimestampedBlobRecord;
import io.trainyard.store.testing.CassandraTables;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(RealServicesExtension.class)
@SuppressWarnings("NullAway.Init")
class BlobGarbageCollectorIT {
  private static final Duration DAY = Duration.ofHours(25);

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final Set<String> named = new HashSet<>();
  private final DroppedCheckpoints dropped = new DroppedCheckpoints();

  /**
   * Some days ago, so that what a test stores afterwards is newer than the deletions of the
   * collector.
   */
  private Instant begin = Instant.now().minus(Duration.ofDays(10));

  private CassandraSession session;
  private BlobStore store;

  @BeforeEach
  void connect(RealServices services) {
    session = services.cassandra(meters);
    store = storeAt(Duration.ZERO);
    CassandraTables.truncate(session, "blobs", "blob_parts", "under_replicated");
  }

  @AfterEach
  void disconnect() {
    session.close();
  }

  private BlobStore storeAt(Duration later) {
    return CassandraTables.blobs(session, clockAt(later), meters);
  }

  private Clock clockAt(Duration later) {
    return Clock.fixed(begin.plus(later), ZoneOffset.UTC);
  }

  private void collectAt(Duration later) {
    collector(later, () -> named).tick();
  }

  private void collectDroppedAfter(int minutes) {
    collector(Duration.ofMinutes(minutes), () -> named).tickDroppedCheckpoints();
  }

  private BlobGarbageCollector collector(Duration later, Supplier<Set<String>> references) {
    BlobRetention retention = new BlobRetention(dropped, run -> false, DAY);
    return new BlobGarbageCollector(store, List.of(references), retention, clockAt(later), meters);
  }

  private static Set<String> unknownReferences() {
    throw new TrainyardException(ErrorCode.KAFKA_UNAVAILABLE, "the journal does not answer");
  }

  /** Stores a checkpoint as a worker does, and lets its run drop it. */
  private String putAndDrop(long seed) {
    String id =
        store.put(BlobKind.CHECKPOINT, noise(seed), Map.of("run", "a", "attempt", "1")).id();
    dropped.add(id, begin);
    return id;
  }

  private static ByteBuffer noise(long seed) {
    byte[] bytes = new byte[1_500_000];
    new Random(seed).nextBytes(bytes);
    return ByteBuffer.wrap(bytes);
  }

  private String put(long seed) {
    return store.put(BlobKind.CHECKPOINT, noise(seed), Map.of()).id();
  }

  private int partsOf(String id) {
    return session
        .driver()
        .execute("SELECT part FROM trainyard.blob_parts WHERE blob_id = ?", id)
        .all()
        .size();
  }

  @Test
  void deletesUnreferencedBlobsAndKeepsReferencedOnes() {
    String forgotten = put(1);
    String used = put(2);
    named.add(used);

    collectAt(Duration.ofMinutes(30));
    collectAt(Duration.ofHours(2));
    collectAt(Duration.ofHours(20));
    assertThat(store.readRaw(forgotten)).isPresent();
    collectAt(Duration.ofHours(2).plus(DAY));

    assertThat(store.find(forgotten)).isEmpty();
    assertThat(partsOf(forgotten)).isZero();
    assertThat(store.readRaw(used)).contains(noise(2));
    assertThat(meters.counter(StoreMetrics.BLOBS_COLLECTED, "outcome", "removed").count())
        .isEqualTo(1);
  }

  @Test
  void deletesEmbeddingsWithTheirChunk() {
    EmbeddingKey forgotten = embed(store.put(BlobKind.CHUNK, noise(21), Map.of()).id());
    EmbeddingKey used = embed(store.put(BlobKind.CHUNK, noise(22), Map.of()).id());
    EmbeddingKey removed = embed(store.put(BlobKind.CHUNK, noise(23), Map.of()).id());
    named.add(used.chunkId());

    store.remove(removed.chunkId());
    assertThat(isStored(removed)).isFalse();
    EmbeddingKey late = embed(removed.chunkId());
    collectAt(Duration.ofHours(2));
    assertThat(isStored(late)).isFalse();
    assertThat(isStored(forgotten)).isTrue();
    collectAt(Duration.ofHours(2).plus(DAY));

    assertThat(isStored(forgotten)).isFalse();
    assertThat(isStored(used)).isTrue();
  }

  private EmbeddingKey embed(String chunkId) {
    EmbeddingKey key = new EmbeddingKey(chunkId, "step", 0, 1);
    store.embeddings().write(key, new EmbeddingTable.Entry("worker-1", ByteBuffer.allocate(6)));
    return key;
  }

  private boolean isStored(EmbeddingKey key) {
    return store.embeddings().read(List.of(key)).get(0).isPresent();
  }

  @Test
  void deletesADroppedCheckpointFiveMinutesAfterItsMark() {
    String id = putAndDrop(8);
    String notInTheJournalYet =
        store.put(BlobKind.CHECKPOINT, noise(9), Map.of("run", "a", "attempt", "1")).id();

    collectDroppedAfter(1);
    collectDroppedAfter(5);
    assertThat(store.readRaw(id)).isPresent();
    collectDroppedAfter(6);
    collectDroppedAfter(600);

    assertThat(store.find(id)).isEmpty();
    assertThat(partsOf(id)).isZero();
    assertThat(dropped.ids()).isEmpty();
    assertThat(store.readRaw(notInTheJournalYet)).contains(noise(9));
  }

  @Test
  void keepsADroppedCheckpointUntilTheJournalAnswers() {
    String id = putAndDrop(10);
    collectDroppedAfter(1);

    collector(Duration.ofHours(9), BlobGarbageCollectorIT::unknownReferences)
        .tickDroppedCheckpoints();
    assertThat(store.readRaw(id)).isPresent();
    collectDroppedAfter(600);

    assertThat(store.find(id)).isEmpty();
  }

  @Test
  void keepsADroppedCheckpointThatAnImportStoresAgain() {
    String id = putAndDrop(11);
    collectDroppedAfter(1);

    storeAt(Duration.ofMinutes(2)).put(BlobKind.CHECKPOINT, noise(11), Map.of("run", "imported"));
    collectDroppedAfter(10);
    collectDroppedAfter(20);

    assertThat(store.readRaw(id)).contains(noise(11));
    assertThat(dropped.ids()).isEmpty();
  }

  @Test
  void twoMastersDeleteADroppedCheckpointOnce() {
    String id = putAndDrop(12);
    collectDroppedAfter(1);

    // The second one collects between the reads and the deletion of the first.
    collector(
            Duration.ofMinutes(7),
            () -> {
              collectDroppedAfter(7);
              return named;
            })
        .tickDroppedCheckpoints();

    assertThat(store.find(id)).isEmpty();
    assertThat(meters.counter(StoreMetrics.BLOBS_COLLECTED, "outcome", "removed").count())
        .isEqualTo(1);
  }

  @Test
  void listsTheBlobsOfAllSlicesOfTheRingOnce() {
    List<String> ids =
        IntStream.range(0, 300)
            .parallel()
            .mapToObj(i -> ByteBuffer.allocate(Integer.BYTES).putInt(0, i))
            .map(bytes -> store.put(BlobKind.MODEL, bytes, Map.of()).id())
            .toList();

    assertThat(new CassandraBlobs(session, Clock.systemUTC(), meters).partTable().ids())
        .containsExactlyInAnyOrderElementsOf(ids);
    assertThat(new CassandraBlobs(session, Clock.systemUTC(), meters).blobTable().allWithQuorum())
        .extracting(version -> version.blob().id())
        .containsExactlyInAnyOrderElementsOf(ids);
  }

  @Test
  void keepsAMarkedBlobThatIsStoredAgain() {
    String id = put(3);
    collectAt(Duration.ofHours(2));

    storeAt(DAY.plusMinutes(90)).put(BlobKind.CHECKPOINT, noise(3), Map.of("run", "second"));
    collectAt(Duration.ofHours(2).plus(DAY));

    assertThat(store.readRaw(id)).contains(noise(3));
    assertThat(store.find(id).orElseThrow().attributes()).containsOnly(Map.entry("run", "second"));
  }

  @Test
  void aNewReferenceRestartsTheDayBeforeDeletion() {
    begin = Instant.now();
    String id = put(4);
    collectAt(Duration.ofHours(2));
    named.add(id);
    collectAt(DAY);
    named.clear();

    collectAt(DAY.multipliedBy(2));
    assertThat(store.readRaw(id)).isPresent();
    collectAt(DAY.multipliedBy(3));

    assertThat(store.find(id)).isEmpty();
  }

  @Test
  void deletesNothingWhenReferencesAreUnknown() {
    String id = put(5);
    collectAt(Duration.ofHours(2));

    collector(DAY.multipliedBy(2), BlobGarbageCollectorIT::unknownReferences).tick();

    assertThat(store.readRaw(id)).isPresent();
  }

  @Test
  void theDayBeforeDeletionStartsWhenABlobIsReleased() {
    String id = put(6);

    store.release(id);
    collectAt(DAY);

    assertThat(store.find(id)).isEmpty();
    assertThat(put(6)).isEqualTo(id);
    assertThat(store.readRaw(id)).contains(noise(6));
  }

  @Test
  void deletesPartsThatAnUnfinishedPutLeft() {
    begin = Instant.now();
    String id = put(7);
    session.driver().execute("DELETE FROM trainyard.blobs WHERE id = ?", id);

    collectAt(Duration.ofHours(2));
    assertThat(partsOf(id)).isEqualTo(2);
    collectAt(DAY);

    assertThat(partsOf(id)).isZero();
    put(7);
    assertThat(store.readRaw(id)).contains(noise(7));
  }

  @Test
  void deletesPartsOfALargeCheckpoint() {
    begin = Instant.now();
    ByteBuffer part = ByteBuffer.allocate(BlobPartTable.PART_BYTES);
    for (int i = 0; i < 60; i++) {
      new CassandraBlobs(session, Clock.systemUTC(), meters)
          .partTable()
          .writeWithQuorum("large", i, part, TimestampedBlobRecord.toMicros(begin));
    }

    collectAt(DAY);

    assertThat(partsOf("large")).isZero();
  }
}
