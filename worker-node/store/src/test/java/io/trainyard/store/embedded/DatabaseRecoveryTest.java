package io.trainyard.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.cluster.DatabaseReport.State;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecognition;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.move.MoveListener;
import io.trainyard.store.move.StoreCopy;
import io.trainyard.store.testing.Samples;
import io.trainyard.store.testing.TestStores;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseRecoveryTest {
  private static final Partition JOURNAL = new Partition(Topics.JOURNAL, 0);
  private final StoreFolder folder;
  private final DatabaseRecovery recovery;

  DatabaseRecoveryTest(@TempDir Path root) {
    folder = new StoreFolder(root.resolve("a store #1"));
    recovery = new DatabaseRecovery(folder.root(), Clock.systemUTC());
  }

  private Stores open() {
    return EmbeddedStores.open(folder.root(), Clock.systemUTC(), new SimpleMeterRegistry());
  }

  /** Stores an event and a blob, and leaves a copy if it is a master. */
  private void visit(String event, boolean master) {
    byte[] bytes = event.getBytes(StandardCharsets.UTF_8);
    try (Stores stores = open();
        Database database = Database.open(folder.root())) {
      new RecordTable(database)
          .append(List.of(new NewRecord(JOURNAL, event, null, bytes)), Clock.systemUTC());
      stores.blobs().put(BlobKind.CHUNK, ByteBuffer.wrap(bytes), Map.of());
      if (master) {
        stores.backup().run();
      }
    }
  }

  private static List<String> events(Path file) throws Exception {
    return new DatabaseFile(file)
        .read(sql ->
            sql.query("SELECT key FROM records ORDER BY record_offset", row -> row.getString(1)));
  }

  private void overwritePage(long page) throws IOException {
    try (FileChannel file = FileChannel.open(folder.database(), StandardOpenOption.WRITE)) {
      file.write(Samples.noise(4096, page), (page - 1) * 4096);
    }
  }

  private void damage(String table) throws Exception {
    overwritePage(
        new DatabaseFile(folder.database())
            .read(sql -> sql.number("SELECT rootpage FROM sqlite_schema WHERE name = ?", table)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 50, 4096, 70_000})
  void aTruncatedDatabaseIsRefusedReplacedAndKept(int size) throws Exception {
    visit("a", true);
    byte[] rest = Arrays.copyOf(Files.readAllBytes(folder.database()), size);
    Files.write(folder.database(), rest);

    assertThatThrownBy(this::open).hasMessageContainingAll("trainyard.db", "trainyard recover");
    assertThat(recovery.check().state()).isEqualTo(State.BROKEN);
    String aside = recovery.restore().text().replaceFirst(".* stay in ", "");

    assertThat(Path.of(aside, "trainyard.db")).hasBinaryContent(rest);
    visit("b", true);
    assertThat(events(folder.database())).containsExactly("a", "b");
  }

  @Test
  @Tag("long")
  void noDamagedPageLosesAnEvent() throws Exception {
    visit("a", true);
    for (long page = Files.size(folder.database()) / 4096; page > 0; page--) {
      overwritePage(page);
      recovery.restore();
      assertThat(recovery.check().state()).as("page %d", page).isEqualTo(State.INTACT);
      assertThat(events(folder.database())).containsExactly("a");
    }
  }

  @Test
  void aMissingDatabaseWithoutACopyGetsItsBlobsFromTheFiles() throws Exception {
    visit("a", false);
    Files.delete(folder.database());
    assertThatThrownBy(this::open).hasMessageContaining("is missing");

    assertThat(recovery.restore().text()).contains("no usable copy");

    assertThat(recovery.check().state()).isEqualTo(State.INCOMPLETE);
    try (Stores stores = open()) {
      assertThat(stores.blobs().allWithRestored())
          .extracting(BlobRecord::kind)
          .containsExactly(BlobKind.CHUNK);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"embeddings", "run_logs"})
  void damageElsewhereSparesEventsThatNoCopyHas(String table) throws Exception {
    visit("a", true);
    visit("b", false);
    damage(table);

    recovery.restore();

    assertThat(events(folder.database())).containsExactly("a", "b");
  }

  @Test
  void keepsTwoCopiesAndUsesTheOlderIfTheNewerIsDamaged() throws Exception {
    List.of("a", "b", "c").forEach(event -> visit(event, true));
    assertThat(folder.copies()).hasSize(2);
    Files.writeString(folder.copies().get(0), "no database");
    Files.delete(folder.database());

    recovery.restore();

    assertThat(events(folder.database())).containsExactly("a", "b");
  }

  @Test
  void anEmptiedJournalIsNotCopied() throws Exception {
    visit("a", true);
    List<Path> before = folder.copies();
    try (Sql sql = new Sql(folder.database())) {
      sql.script("DELETE FROM records");
    }

    visit("b", true);

    assertThat(folder.copies()).isEqualTo(before);
  }

  private void goBackToABackup() throws IOException {
    visit("a", true);
    byte[] backup = Files.readAllBytes(folder.database());
    visit("b", true);
    Files.write(folder.database(), backup);
  }

  @Test
  void anOlderDatabaseYieldsToItsCopy() throws Exception {
    goBackToABackup();
    assertThat(recovery.check().state()).isEqualTo(State.OUTDATED);

    recovery.restore();

    assertThat(events(folder.database())).containsExactly("a", "b");
  }

  @Test
  void anOlderDatabaseThatWentOnStaysAndSoDoesTheCopy() throws Exception {
    goBackToABackup();
    Path copy = folder.copies().get(0);
    List.of("x", "y", "z").forEach(event -> visit(event, true));

    recovery.restore();

    assertThat(events(copy)).containsExactly("a", "b");
    assertThat(events(folder.database())).containsExactly("a", "x", "y", "z");
  }

  @Test
  void theCopyOfAnOlderDatabaseYieldsToAnEarlierOneWithMoreEvents() throws Exception {
    goBackToABackup();
    try (Stores stores = open()) {
      stores.backup().run();
    }
    Files.delete(folder.database());

    recovery.restore();

    assertThat(events(folder.database())).containsExactly("a", "b");
  }

  @Test
  void opensARestoredDatabaseWhoseFirstTransactionWasKilled(@TempDir Path scratch)
      throws Exception {
    visit("a", true);
    Path restored = Files.copy(folder.copies().get(0), scratch.resolve("restored.db"));
    try (Sql sql = new Sql(restored)) {
      // Larger than the cache, so that it reaches the file.
      sql.script("PRAGMA cache_size = 1; BEGIN; INSERT INTO identity VALUES (zeroblob(500000))");
      for (String ending : List.of("", "-journal")) {
        Files.write(
            Path.of(folder.database() + ending), Files.readAllBytes(Path.of(restored + ending)));
      }
    }

    visit("b", true);

    assertThat(events(folder.database())).containsExactly("a", "b");
  }

  /** Any note keeps the source of a move. */
  private List<String> notesOfMove() throws IOException {
    List<String> notes = new ArrayList<>();
    MoveListener listener =
        new MoveListener() {
          @Override
          public void progress(Stage stage, int percent) {}

          @Override
          public void note(String sentence) {
            notes.add(sentence);
          }
        };
    try (Stores from = open();
        TestStores to = TestStores.embedded()) {
      new StoreCopy(from, to.stores(), listener).run();
      assertThat(to.stores().blobs().all()).hasSize(2);
    }
    return notes;
  }

  @Test
  void aMoveTakesFilesWithoutARecordAndNamesTheDatabasesThatItLeaves() throws Exception {
    goBackToABackup();
    assertThat(notesOfMove()).singleElement().asString().contains("trainyard-000000002.db");

    Path aside = Path.of(recovery.restore().text().replaceFirst(".* stay in ", ""));
    assertThat(notesOfMove()).singleElement().asString().contains("replaced-");

    aside = Files.move(aside, folder.root().resolve("trainyard.db.bak"));
    assertThat(notesOfMove()).singleElement().asString().contains("trainyard.db.bak");

    PatientFiles.deleteTree(aside);
    assertThat(notesOfMove()).isEmpty();
  }

  @Test
  void aNewerFormatIsNoDamage() throws Exception {
    visit("a", true);
    try (Sql sql = new Sql(folder.database())) {
      sql.script("PRAGMA user_version = 99");
    }

    assertThatThrownBy(recovery::restore).hasMessageContaining("UPGRADE NEEDED");
  }

  @Test
  void aDamagedChunkIsNotRecognised(@TempDir Path scratch) throws IOException {
    visit("a chunk that repeats itself ".repeat(9), false);
    String id = BlobFiles.idsIn(folder.blobs()).get(0);
    byte[] intact = Files.readAllBytes(folder.blobs().resolve(id.substring(0, 2)).resolve(id));
    for (int size = 0; size <= intact.length; size++) {
      Path file = Files.write(scratch.resolve(id), Arrays.copyOf(intact, size));
      assertThat(BlobRecognition.of(id, file).isPresent()).isEqualTo(size == intact.length);
    }
  }
}
