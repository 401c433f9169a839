package io.trainyard.store.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.StoreMetrics;
import io.trainyard.store.testing.Samples;
import io.trainyard.store.testing.TestStores;
import io.trainyard.store.testing.WithBothStores;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@WithBothStores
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

  @Parameter TestStores stores;
  private BlobStore store;

  @BeforeEach
  void connect() {
    stores.emptyBlobs();
    store = storeAt(Duration.ZERO);
  }

  private BlobStore storeAt(Duration later) {
    return stores.blobs(clockAt(later), meters);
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
    BlobRetention retention = new BlobRetention(dropped, new NamedRuns(), DAY);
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
    return Samples.noise(1_500_000, seed);
  }

  private String put(long seed) {
    return store.put(BlobKind.CHECKPOINT, noise(seed), Map.of("run", "ended")).id();
  }

  private boolean hasBytes(String id) {
    return store.storage().bytes().ids().contains(id);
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
    assertThat(hasBytes(forgotten)).isFalse();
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
    store.discard(used.chunkId());
    store.discard(forgotten.chunkId());

    store.remove(removed.chunkId());
    assertThat(isStored(removed)).isFalse();
    EmbeddingKey late = embed(removed.chunkId());
    collectAt(Duration.ofHours(2));
    assertThat(isStored(late)).isTrue();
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
    assertThat(hasBytes(id)).isFalse();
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
  void listsEachOfManyBlobsOnce() {
    List<String> ids =
        IntStream.range(0, 300)
            .parallel()
            .mapToObj(i -> ByteBuffer.allocate(Integer.BYTES).putInt(0, i))
            .map(bytes -> store.put(BlobKind.MODEL, bytes, Map.of()).id())
            .toList();

    assertThat(store.storage().bytes().ids()).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(store.storage().records().allWithQuorum())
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

  @ParameterizedTest
  @ValueSource(classes = {BlobRecords.class, BlobBytes.class})
  void keepsABlobThatIsStoredAgainJustBeforeADeletionFrom(Class<?> table) {
    String id = putAndMark(13);
    BlobStore other = store;
    List<BlobRecord> again = new ArrayList<>();
    store =
        withStepBefore(
            table,
            "deleteWrittenUntil",
            () -> again.add(other.put(BlobKind.CHECKPOINT, noise(13), Map.of())));

    collectAt(DAY.multipliedBy(2));

    assertThat(again).hasSize(1);
    assertThat(other.readRaw(id)).contains(noise(13));
  }

  @Test
  void keepsABlobWhoseOldVersionIsDeletedWhileItIsStoredAgain() {
    String id = putAndMark(14);

    withStepBefore(BlobStorage.class, "writeRecord", () -> collectAt(DAY.multipliedBy(2)))
        .put(BlobKind.CHECKPOINT, noise(14), Map.of());

    assertThat(meters.counter(StoreMetrics.BLOBS_COLLECTED, "outcome", "removed").count()).isOne();
    assertThat(store.readRaw(id)).contains(noise(14));
  }

  /** A real deletion is minutes after the mark. The times of files need some milliseconds. */
  private String putAndMark(long seed) {
    String id = put(seed);
    collectAt(Duration.ofHours(2));
    Instant later = Instant.now().plusMillis(50);
    await().until(() -> Instant.now().isAfter(later));
    return id;
  }

  /** The same blobs, with a step of another node before each call of this method. */
  private BlobStore withStepBefore(Class<?> type, String method, Runnable step) {
    BiConsumer<Class<?>, String> before =
        (called, name) -> {
          if (called == type && name.equals(method)) {
            step.run();
          }
        };
    BlobStorage storage = (BlobStorage) watched(BlobStorage.class, store.storage(), before);
    return new BlobStore(storage, store.embeddings().rows(), clockAt(Duration.ZERO), meters);
  }

  private static Object watched(Class<?> type, Object real, BiConsumer<Class<?>, String> before) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) -> {
          before.accept(type, method.getName());
          Object result = method.invoke(real, arguments);
          return result instanceof BlobRecords || result instanceof BlobBytes
              ? watched(method.getReturnType(), result, before)
              : result;
        });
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
  void keepsBytesWithoutARecord() {
    begin = Instant.now();
    String id = put(7);
    store.storage().records().deleteWrittenUntil(id, TimestampedBlobRecord.toMicros(Instant.now()));

    collectAt(Duration.ofHours(2));
    assertThat(hasBytes(id)).isTrue();
    collectAt(DAY.multipliedBy(9));
    assertThat(hasBytes(id)).isTrue();
    put(7);
    assertThat(store.readRaw(id)).contains(noise(7));
  }
}
