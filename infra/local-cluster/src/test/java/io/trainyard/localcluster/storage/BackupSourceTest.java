package io.trainyard.localcluster.storage;

import static io.trainyard.localcluster.storage.Homes.BLOB;
import static io.trainyard.localcluster.storage.Homes.NOW;
import static io.trainyard.localcluster.storage.Homes.filesIn;
import static io.trainyard.localcluster.storage.Homes.restore;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupSourceTest {
  private static final List<String> TOPS = List.of("", "backup/", "Sicherung März/backup 2/");
  private static final List<String> CLUTTER =
      List.of(".DS_Store", "box-embedded/data/Thumbs.db", "box-embedded/._data", "desktop.ini");

  @TempDir Path folder;

  /** The files of a backup by their names. */
  private final Map<String, String> files = new TreeMap<>();

  @BeforeEach
  void backUp() throws Exception {
    Homes homes = new Homes(folder);
    Path file = homes.backUp(homes.with("first", BLOB, "box-embedded/data/db", "desktop.json"));
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : zip.stream().filter(found -> !found.isDirectory()).toList()) {
        files.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
      }
    }
  }

  static IntStream seeds() {
    return IntStream.range(0, 20);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void restoresWhatAnyProgramHasPackedAgain(int seed) throws Exception {
    Random random = new Random(seed * 7919L);
    String top = TOPS.get(seed % TOPS.size());
    CLUTTER.stream().filter(any -> random.nextBoolean()).forEach(name -> files.put(name, "x"));
    String separator = random.nextBoolean() ? "/" : "\\";
    Map<String, String> packed = new TreeMap<>();
    files.forEach((name, text) -> packed.put((top + name).replace("/", separator), text));
    if (random.nextBoolean()) {
      packed.putAll(Map.of("__MACOSX/", "", "__MACOSX/" + top + "._" + Backup.MANIFEST, "x"));
    }

    assertRestores(pack(packed, random, random.nextBoolean() ? UTF_8 : ISO_8859_1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"outer", "outer/backup", "outer/backup/trainyard-backup.json"})
  void restoresAnUnpackedBackup(String named) throws Exception {
    CLUTTER.forEach(name -> files.put(name, "x"));
    files.put("holiday.jpg", "lies beside it");
    files.put("../.DS_Store", "x");
    unpack("outer/backup");

    assertRestores(folder.resolve(named));
  }

  @Test
  void restoresABackupOfTheFirstFormatThatHasClutterAndNoChecksum() throws Exception {
    files.remove(Backup.MANIFEST);
    files.put("box-embedded/.DS_Store", "x");
    int bytes = files.values().stream().mapToInt(String::length).sum();
    files.put(
        Backup.MANIFEST,
        "{\"format\":1,\"protocol\":1,\"createdAt\":\"%s\",\"bytes\":%d}".formatted(NOW, bytes));

    assertRestores(pack(files, new Random(1), UTF_8));
  }

  @Test
  void refusesAFolderWhoseFilesHaveChangedOrAreMissing() throws Exception {
    files.put(BLOB, "FIRST " + BLOB);
    assertRefuses(unpack("changed"), "have changed");
    files.remove(BLOB);
    assertRefuses(unpack("incomplete"), "files are missing");
    files.remove(Backup.MANIFEST);
    assertRefuses(unpack("home-of-another"), "is no backup");
  }

  @Test
  void doesNotChooseAmongSeveralBackups() throws Exception {
    Map<String, String> both = new TreeMap<>();
    files.forEach((name, text) -> both.putAll(Map.of("a/" + name, text, "b/" + name, text)));
    unpack("both/a");
    unpack("both/b");

    assertRefuses(pack(both, new Random(1), UTF_8), "several backups");
    assertRefuses(folder.resolve("both"), "is no backup");
  }

  @ParameterizedTest
  @ValueSource(strings = {"second", "second/restoring"})
  void refusesAFolderThatItWouldMoveOrDelete(String name) throws Exception {
    Path unpacked = unpack(name);
    TrainyardHome home = new Homes(folder).with("second");

    assertThatThrownBy(new Restore(home, unpacked)::check).hasMessageContaining("does not belong");
  }

  private void assertRestores(Path backup) throws Exception {
    TrainyardHome home = new Homes(folder).with("second");
    assertThat(new Restore(home, backup).check().createdAt()).isEqualTo(NOW);
    restore(home, backup);
    assertThat(home.sharingEndedFile()).exists();
    assertThat(home.restoredFile()).exists();
    assertThat(filesIn(home.folder())).isEqualTo(filesIn(folder.resolve("first")));
    assertThat(Files.getLastModifiedTime(home.folder().resolve(BLOB)).toInstant())
        .isBeforeOrEqualTo(NOW);
  }

  private void assertRefuses(Path backup, String why) throws Exception {
    TrainyardHome home = new Homes(folder).with("second", BLOB);
    assertThatThrownBy(() -> restore(home, backup)).hasMessageContaining(why);
    assertThat(filesIn(home.folder())).isEqualTo(Map.of(BLOB, "second " + BLOB));
  }

  private Path unpack(String name) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = folder.resolve(name).resolve(file.getKey()).normalize();
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    return folder.resolve(name);
  }

  private Path pack(Map<String, String> entries, Random order, Charset names) throws IOException {
    List<String> shuffled = new ArrayList<>(entries.keySet());
    Collections.shuffle(shuffled, order);
    Path file = folder.resolve("again.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file), names)) {
      for (String name : shuffled) {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(entries.getOrDefault(name, "").getBytes(UTF_8));
      }
    }
    return file;
  }
}
