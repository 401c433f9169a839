package io.trainyard.store.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.store.testing.Samples;
import io.trainyard.store.testing.TestStores;
import io.trainyard.store.testing.WithBothStores;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@WithBothStores
@SuppressWarnings("NullAway.Init")
class BlobStoreIT {
  @Parameter TestStores stores;
  private BlobStore store;

  @BeforeEach
  void connect() {
    store = stores.stores().blobs();
  }

  private static byte[] noise(int size, long seed) {
    byte[] bytes = new byte[size];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private static byte[] pattern(int size, int seed) {
    byte[] bytes = new byte[size];
    for (int i = 0; i < size; i++) {
      bytes[i] = (byte) ((i / 100 * 31 + seed) % 7);
    }
    return bytes;
  }

  @Test
  void returnsAStoredChunkUnchanged() {
    byte[] raw = pattern(5_000_000, 1);

    BlobRecord blob = store.put(BlobKind.CHUNK, ByteBuffer.wrap(raw), Map.of("run", "r1"));

    assertThat(blob.rawBytes()).isEqualTo(raw.length);
    assertThat(blob.storedBytes()).isLessThan(raw.length / 10);
    assertThat(blob.underReplicated()).isFalse();
    assertThat(store.readRaw(blob.id())).contains(ByteBuffer.wrap(raw));
    assertThat(store.find(blob.id()).orElseThrow().attributes()).containsEntry("run", "r1");
  }

  @Test
  void splitsAModelIntoPartsAndStreamsIt() throws IOException {
    byte[] model = noise(9 * BlobRecord.PART_BYTES + 17, 2);

    BlobRecord blob = store.put(BlobKind.MODEL, ByteBuffer.wrap(model), Map.of());
    ByteArrayOutputStream copied = new ByteArrayOutputStream();
    boolean found = store.copyTo(blob.id(), copied);

    assertThat(found).isTrue();
    assertThat(blob.parts()).isEqualTo(10);
    assertThat(copied.toByteArray()).isEqualTo(model);
    assertThat(blob.id()).isEqualTo(Checksums.sha256(ByteBuffer.wrap(model)));
  }

  @Test
  void doesNotStoreTheSameBytesTwice() {
    ByteBuffer raw = ByteBuffer.wrap(noise(3_000_000, 3));
    BlobRecord first = store.put(BlobKind.CHUNK, raw, Map.of());
    long written = writeTime(first.id());

    BlobRecord second = store.put(BlobKind.CHUNK, raw, Map.of());

    assertThat(second.id()).isEqualTo(first.id());
    assertThat(second.storedAt()).isAfter(first.storedAt());
    assertThat(written).isPositive();
    assertThat(writeTime(first.id())).isEqualTo(written);
  }

  private long writeTime(String id) {
    return store.storage().bytes().newestWriteTime(id);
  }

  @ParameterizedTest
  @EnumSource(names = {"CHUNK", "MODEL"})
  void rejectsDamagedBytesUntilTheyAreStoredAgain(BlobKind kind) {
    ByteBuffer raw = Samples.noise(1_500_000, kind.name().hashCode());
    String id = store.put(kind, raw, Map.of()).id();
    stores.damage(id);

    assertThatThrownBy(() -> store.readRaw(id))
        .isInstanceOf(CorruptBlobException.class)
        .hasMessageContaining(id);
    assertThat(store.find(id).orElseThrow().isDamaged()).isTrue();

    store.put(kind, raw, Map.of());
    assertThat(store.readRaw(id)).contains(raw);
    assertThat(store.find(id).orElseThrow().isDamaged()).isFalse();
  }

  @Test
  void storesContentThatIsMadeMeanwhileAndOpensIt() throws IOException {
    ByteBuffer raw = Samples.noise(2_100_000, 9);

    String id = store.putVerified(BlobKind.MODEL, BlobContent.of(raw), Map.of()).id();

    try (InputStream in = store.open(id).orElseThrow()) {
      assertThat(ByteBuffer.wrap(in.readAllBytes())).isEqualTo(raw);
    }
    assertThat(store.open("0".repeat(64))).isEmpty();
    assertThat(store.copyTo("no hash", OutputStream.nullOutputStream())).isFalse();
  }

  @Test
  void keepsTheLastEmbeddingsOfEachKeyAndTakesDamagedOnesForMissing() {
    EmbeddingTable table = store.embeddings();
    EmbeddingKey key = new EmbeddingKey("embedded chunk", "a", 0, 4);
    EmbeddingKey damaged = new EmbeddingKey(key.chunkId(), "a", 4, 4);
    EmbeddingKey missing = new EmbeddingKey(key.chunkId(), "b", 0, 4);
    EmbeddingTable.Entry last = new EmbeddingTable.Entry("worker-2", Samples.noise(900, 2));

    table.write(key, new EmbeddingTable.Entry("worker-1", Samples.noise(900, 1)));
    table.write(key, last);
    table.rows().write(damaged, new EmbeddingRows.Stored("worker-1", Samples.noise(9, 1), 1));

    assertThat(table.read(List.of(missing, key, damaged)))
        .containsExactly(Optional.empty(), Optional.of(last), Optional.empty());
    assertThat(table.rows().keysOf(key.chunkId())).containsExactlyInAnyOrder(key, damaged);
    assertThat(table.rows().chunkIds()).containsOnlyOnce(key.chunkId());
  }

  @Test
  void putVerifiedChecksTheStoredBytes() {
    ByteBuffer state = ByteBuffer.wrap(noise(6_000_000, 8));

    BlobRecord blob = store.putVerified(BlobKind.CHECKPOINT, state, Map.of("run", "r1"));

    assertThat(blob.codec()).isEqualTo(BlobCompression.NONE);
    store.verify(blob.id());
    stores.damage(blob.id());
    assertThatThrownBy(() -> store.verify(blob.id())).isInstanceOf(CorruptBlobException.class);
    assertThatThrownBy(() -> store.verify("0".repeat(64)))
        .isInstanceOf(CorruptBlobException.class)
        .hasMessageContaining("not there");
  }

  @Test
  void storesARemovedBlobAgain() {
    ByteBuffer raw = ByteBuffer.wrap(noise(2_000_000, 7));
    String id = store.put(BlobKind.CHUNK, raw, Map.of()).id();

    store.remove(id);

    assertThat(store.find(id)).isEmpty();
    assertThat(store.read(id)).isEmpty();
    assertThat(writeTime(id)).isZero();
    store.put(BlobKind.CHUNK, raw, Map.of());
    assertThat(store.readRaw(id)).contains(raw);
  }
}
