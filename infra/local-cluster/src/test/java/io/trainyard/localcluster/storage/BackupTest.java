package io.trainyard.localcluster.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.cluster.StorageReport;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.internal.file.PatientFiles;
import io.trainyard.localcluster.LocalSecrets;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupTest {
  private static final Instant NOW = Instant.parse("2026-12-01T14:03:00Z");
  private static final String BLOB = "box-embedded/data/store/blobs/3f/3f2a";

  @TempDir Path folder;

  private TrainyardHome home(String name, String... files) throws IOException {
    TrainyardHome home = TrainyardHome.open(folder.resolve(name));
    for (String file : files) {
      Files.createDirectories(home.folder().resolve(file).getParent());
      Files.writeString(home.folder().resolve(file), name + " " + file);
    }
    return home;
  }

  private Path backUp(TrainyardHome home) throws IOException {
    Path file = folder.resolve("backup.zip");
    new Backup(home).write(file, NOW, (done, total) -> {});
    return file;
  }

  @Test
  void aRestoreBringsDataAndTimesButNoAccessAndMovesTheFormerDataAside() throws IOException {
    TrainyardHome first =
        home(
            "first",
            BLOB,
            "desktop.json",
            "cache/weights/1",
            "box-embedded/log/master-1.log",
            "box-full/shared.json");
    Files.setLastModifiedTime(first.folder().resolve(BLOB), FileTime.from(NOW));
    TrainyardHome second = home("second", "box-default/data/kafka-1/x", "notes.txt");
    Restore restore = new Restore(second, backUp(first));
    String token = second.token().secret();

    restore.unpack((done, total) -> {});
    Path former = restore.replace(NOW);

    assertThat(second.folder().resolve(BLOB)).hasContent("first " + BLOB);
    assertThat(Files.getLastModifiedTime(second.folder().resolve(BLOB)).toInstant()).isEqualTo(NOW);
    assertThat(second.token().secret()).isEqualTo(token);
    assertThat(new LocalSecrets(second).areShared()).isFalse();
    assertThat(former.resolve("box-default/data/kafka-1/x")).exists();
    assertThat(
            Stream.of(
                    "desktop.json",
                    "notes.txt",
                    "cache",
                    "box-embedded/log",
                    "box-default",
                    "restoring")
                .filter(name -> Files.exists(second.folder().resolve(name))))
        .containsExactly("desktop.json", "notes.txt");
  }

  @Test
  void aRestoreIntoASharedHomeLocksItsGuestsOut() throws IOException {
    TrainyardHome shared = home("second", "box-default/shared.json");
    String known = shared.token().secret();
    Restore restore = new Restore(shared, backUp(home("first", BLOB)));

    restore.unpack((done, total) -> {});
    var unused = restore.replace(NOW);

    assertThat(shared.token().secret()).isNotEqualTo(known);
  }

  @Test
  void aRestoreThatFailsHalfwayPutsTheDataBack() throws IOException {
    TrainyardHome second = home("second", BLOB);
    Restore restore = new Restore(second, backUp(home("first", BLOB)));
    restore.unpack((done, total) -> {});
    PatientFiles.deleteTree(second.folder().resolve(Restore.UNPACKED));

    assertThatThrownBy(() -> restore.replace(NOW)).hasMessageEndingWith("Nothing has changed.");

    assertThat(second.folder().resolve(BLOB)).hasContent("second " + BLOB);
    assertThat(new HomeStorage(second).leftByRestores()).isEmpty();
  }

  @Test
  void aDamagedBackupChangesNothing() throws IOException {
    byte[] intact = Files.readAllBytes(backUp(home("first", BLOB)));
    TrainyardHome second = home("second", BLOB);
    int inBlob = new String(intact, StandardCharsets.ISO_8859_1).indexOf(BLOB) + BLOB.length() + 20;
    byte[] flipped = intact.clone();
    flipped[inBlob] ^= 1;

    for (byte[] bytes : List.of(flipped, Arrays.copyOf(intact, intact.length / 2))) {
      Restore restore = new Restore(second, Files.write(folder.resolve("damaged.zip"), bytes));
      assertThatThrownBy(() -> restore.unpack((done, total) -> {}))
          .hasMessageContaining("Nothing has changed");
    }
    assertThat(second.folder().resolve(BLOB)).hasContent("second " + BLOB);
    assertThat(second.folder().resolve("restoring")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "1, box-embedded/../../outside, foreign file",
    "1, bin/redis-server, foreign file",
    "2, desktop.json, newer version",
    "1, desktop.json, larger than it says"
  })
  void refusesWhatItHasNotWritten(int format, String entry, String why) throws IOException {
    Path file = folder.resolve("other.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.putNextEntry(new ZipEntry(Backup.MANIFEST));
      zip.write(Json.bytes(new Backup.Manifest(format, 1, NOW, 1)));
      zip.putNextEntry(new ZipEntry(entry));
      zip.write(new byte[2]);
    }

    assertThatThrownBy(() -> new Restore(home("home"), file).unpack((done, total) -> {}))
        .hasMessageContaining(why);
  }

  @Test
  void aCancelledBackupLeavesNoFile() throws IOException {
    Backup backup = new Backup(home("home", BLOB));

    assertThatThrownBy(
            () ->
                backup.write(
                    folder.resolve("backup.zip"),
                    NOW,
                    (done, total) -> Thread.currentThread().interrupt()))
        .isInstanceOf(IOException.class);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(folder.toFile().list()).containsExactly("home");
  }

  @Test
  void freeingDeletesOnlyFinishedCopies() throws IOException {
    TrainyardHome home =
        home(
            "home",
            BLOB,
            "cache/weights/1",
            "cache/weights/2.part",
            "cache/natives/3",
            "box-default.old-1/4");
    HomeStorage storage = new HomeStorage(home);
    HomeStorage.Sizes before = storage.measure(new StorageReport(7, 0, 0, 0, 0));

    storage.deleteCopies();

    assertThat(before.freeable()).isEqualTo("home cache/weights/1".length());
    assertThat(before.parts())
        .containsEntry(HomeStorage.Part.DATABASES, ("home " + BLOB).length() - 7L)
        .containsKey(HomeStorage.Part.OLD_DATA);
    assertThat(storage.measure(null).total()).isEqualTo(before.total() - before.freeable());
  }
}
