package io.trainyard.localcluster.storage;

import static io.trainyard.localcluster.storage.Homes.BLOB;
import static io.trainyard.localcluster.storage.Homes.NOW;
import static io.trainyard.localcluster.storage.Homes.restore;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.certificate.LocalSecrets;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupTest {
  @TempDir Path folder;

  private TrainyardHome home(String name, String... files) throws IOException {
    return new Homes(folder).with(name, files);
  }

  private Path backUp(TrainyardHome home) throws Exception {
    return new Homes(folder).backUp(home);
  }

  @Test
  void aRestoreBringsDataAndTimesButNoAccessAndMovesTheFormerDataAside() throws Exception {
    TrainyardHome first =
        home(
            "first",
            BLOB,
            "desktop.json",
            "cache/weights/1",
            "box-embedded/log/master-1.log",
            "box-full/shared.json");
    FileTime written = FileTime.from(NOW.minusSeconds(3600));
    Files.setLastModifiedTime(first.folder().resolve(BLOB), written);
    TrainyardHome second = home("second", "box-default/data/kafka-1/x", "notes.txt");
    String token = second.token().secret();

    Path former = restore(second, backUp(first));

    assertThat(second.folder().resolve(BLOB)).hasContent("first " + BLOB);
    assertThat(Files.getLastModifiedTime(second.folder().resolve(BLOB))).isEqualTo(written);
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
  void aRestoreThatFailsHalfwayPutsTheDataBack() throws Exception {
    TrainyardHome second = home("second", BLOB);
    Job job = new Restore(second, backUp(home("first", BLOB))).job(NOW, (done, total) -> {});
    Job withoutFiles = new Job(() -> {}, job.whileStopped(), job.commit());

    assertThatThrownBy(() -> Homes.run(second, withoutFiles))
        .hasMessageEndingWith("Nothing has changed.");

    assertThat(second.folder().resolve(BLOB)).hasContent("second " + BLOB);
    assertThat(new FormerData(second).folders()).isEmpty();
  }

  @Test
  void aDamagedBackupChangesNothing() throws Exception {
    byte[] intact = Files.readAllBytes(backUp(home("first", BLOB)));
    TrainyardHome second = home("second", BLOB);
    int inBlob = new String(intact, StandardCharsets.ISO_8859_1).indexOf(BLOB) + BLOB.length() + 20;
    byte[] flipped = intact.clone();
    flipped[inBlob] ^= 1;

    for (byte[] bytes : List.of(flipped, Arrays.copyOf(intact, intact.length / 2))) {
      Path file = Files.write(folder.resolve("damaged.zip"), bytes);
      assertThatThrownBy(() -> restore(second, file)).hasMessageContaining("Nothing has changed");
    }
    assertThat(second.folder().resolve(BLOB)).hasContent("second " + BLOB);
    assertThat(second.folder().resolve("restoring")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "1, box-embedded/../../outside, foreign file",
    "1, box-embedded\\..\\..\\outside, foreign file",
    "1, bin/redis-server, foreign file",
    "99, desktop.json, newer version",
    "1, box-embedded/x, larger than it says"
  })
  void refusesWhatItHasNotWritten(int format, String entry, String why) throws IOException {
    Path file = folder.resolve("other.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.putNextEntry(new ZipEntry(Backup.MANIFEST));
      zip.write(Json.bytes(new Backup.Manifest(format, 1, NOW, 1, null)));
      zip.putNextEntry(new ZipEntry(entry));
      zip.write(new byte[2]);
    }

    assertThatThrownBy(() -> restore(home("home"), file)).hasMessageContaining(why);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs sparse files, and du")
  void theIndexesThatAKilledKafkaLeavesTakeNoSpace() throws Exception {
    String index = "box-default/data/kafka-1/journal-0/0.index";
    TrainyardHome crashed = home("first", BLOB, index);
    try (RandomAccessFile file =
        new RandomAccessFile(crashed.folder().resolve(index).toFile(), "rw")) {
      file.setLength(10 << 20);
    }
    TrainyardHome second = home("second");
    Path file = backUp(crashed);

    assertThat(new Restore(second, file).check().bytes())
        .isEqualTo(new Backup(crashed).bytes())
        .isEqualTo(("first " + BLOB).length());
    restore(second, file);

    Path restored = second.folder().resolve(index);
    assertThat(Files.mismatch(restored, crashed.folder().resolve(index))).isEqualTo(-1);
    Process du = new ProcessBuilder("du", "-k", restored.toString()).start();
    assertThat(Long.parseLong(du.inputReader().readLine().split("\t", 2)[0])).isLessThan(1000);
  }
}
