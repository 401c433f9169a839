package io.trainyard.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.testing.EmbeddedTestStores;
import io.trainyard.store.testing.Samples;
import io.trainyard.store.testing.TestStores;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FileBlobsTest {
  private static final ByteBuffer RAW = Samples.noise(100_000, 1);

  @AutoClose private final EmbeddedTestStores stores = TestStores.embedded();
  private final BlobStore blobs = stores.stores().blobs();

  enum Damage {
    FLIPPED,
    TRUNCATED,
    MISSING
  }

  private String putAndDamage(Damage damage) throws IOException {
    String id = blobs.put(BlobKind.MODEL, RAW, Map.of("run", "a")).id();
    switch (damage) {
      case FLIPPED -> stores.damage(id);
      case TRUNCATED ->
          Files.write(stores.fileOf(id), Arrays.copyOf(Checksums.toArray(RAW), 99_999));
      case MISSING -> Files.delete(stores.fileOf(id));
    }
    return id;
  }

  private Health.Dependency health() throws Exception {
    return stores.stores().healthChecks().get(3).probe().call();
  }

  @ParameterizedTest
  @EnumSource
  void theHealthNamesADamagedBlobUntilItIsStoredAgain(Damage damage) throws Exception {
    String id = putAndDamage(damage);

    assertThatThrownBy(() -> blobs.open(id)).isInstanceOf(CorruptBlobException.class);
    assertThatThrownBy(() -> blobs.readRaw(id)).isInstanceOf(CorruptBlobException.class);
    assertThat(health().status()).isEqualTo(Health.State.DEGRADED);
    assertThat(health().why()).contains("model " + id.substring(0, 12) + " of run a");

    blobs.put(BlobKind.MODEL, RAW, Map.of());

    assertThat(blobs.readRaw(id)).contains(RAW);
    assertThat(health().status()).isEqualTo(Health.State.UP);
  }

  @ParameterizedTest
  @EnumSource(names = {"TRUNCATED", "MISSING"})
  void storingAgainHealsAFileOfAnotherSizeBeforeAnybodyHasReadIt(Damage damage) throws IOException {
    String id = putAndDamage(damage);

    blobs.put(BlobKind.MODEL, RAW, Map.of());

    assertThat(blobs.readRaw(id)).contains(RAW);
  }

  @Test
  void aFailureOfTheContentLeavesNoFile() {
    AtomicInteger passes = new AtomicInteger();
    BlobContent failing =
        out -> {
          out.write(Checksums.toArray(RAW));
          if (passes.incrementAndGet() == 2) {
            throw new IOException("the source is gone");
          }
        };

    assertThatThrownBy(() -> blobs.putVerified(BlobKind.MODEL, failing, Map.of()))
        .hasRootCauseMessage("the source is gone");
    assertThat(stores.blobFiles()).isEmpty();
    assertThat(blobs.all()).isEmpty();
  }

  @Test
  void aFailureOfTheFolderHasTheCodeForWhichCallersWait() throws IOException {
    Path directory = Objects.requireNonNull(stores.fileOf(Checksums.sha256(RAW)).getParent());
    Files.createDirectories(stores.folder().resolve("blobs"));
    Files.createFile(directory);

    assertThatThrownBy(() -> blobs.put(BlobKind.MODEL, RAW, Map.of()))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.CASSANDRA_UNAVAILABLE));
    assertThat(stores.blobFiles()).containsExactly(directory);
  }

  @Test
  void othersCanWriteBetweenTheAttemptsToRenameAFile() throws IOException {
    String id = Checksums.sha256(RAW);
    Path obstacle = Files.createDirectories(stores.fileOf(id).resolve("in-use"));
    try (Database database = Database.open(stores.folder());
        Database other = Database.open(stores.folder())) {
      BlobFiles.Retry secondAttempt =
          rename -> {
            assertThatThrownBy(rename::make).isInstanceOf(FileSystemException.class);
            other.update(Database.Durability.LATER, "DELETE FROM blobs");
            PatientFiles.deleteTree(Objects.requireNonNull(obstacle.getParent()));
            return rename.make();
          };

      new BlobFiles(stores.folder().resolve("blobs"), database, secondAttempt)
          .write(id, BlobContent.of(RAW));
    }

    assertThat(stores.fileOf(id)).hasBinaryContent(Checksums.toArray(RAW));
  }

  @Test
  void theScanDeletesOnlyUnfinishedFilesThatAreOld() throws IOException {
    Path unfinished = Files.createDirectories(stores.folder().resolve("blobs/unfinished"));
    Path young = Files.createFile(unfinished.resolve("young"));
    Files.setLastModifiedTime(Files.createFile(unfinished.resolve("old")), FileTime.fromMillis(0));

    try (Database database = Database.open(stores.folder())) {
      assertThat(
              new BlobFiles(stores.folder().resolve("blobs"), database, PatientFiles::make).ids())
          .isEmpty();
    }

    assertThat(stores.blobFiles()).containsExactly(young);
  }
}
