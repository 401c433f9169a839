package io.trainyard.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.codec.DataFormat;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.embedded.Database.Durability;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseTest {
  @TempDir Path folder;

  private static Stores open(Path folder) {
    return EmbeddedStores.open(folder, Clock.systemUTC(), new SimpleMeterRegistry());
  }

  @ParameterizedTest
  @ValueSource(strings = {"two words", "Größe", "a?mode=ro", "a#b", "100%", "a%20b", "it's"})
  void keepsItsDataInAFolderWithAnyName(String name) throws IOException {
    Path own = resolveIfPossible(name);
    try (Stores stores = open(own)) {
      Samples.append(stores.log(), Partition.JOURNAL, "kept");
    }

    try (Stores stores = open(own);
        Stream<Path> siblings = Files.list(folder)) {
      assertThat(Samples.read(stores.log(), Partition.JOURNAL)).hasSize(1);
      assertThat(own.resolve("trainyard.db")).isNotEmptyFile();
      assertThat(siblings).containsExactly(own);
    }
  }

  /** Windows has no question marks in names, and Java no umlauts in the POSIX locale. */
  private Path resolveIfPossible(String name) {
    try {
      return folder.resolve(name);
    } catch (InvalidPathException e) {
      return Assumptions.abort(e.toString());
    }
  }

  @Test
  void refusesANewerFormatAndLeavesItAsItIs() throws IOException {
    try (Database database = Database.open(folder)) {
      database.change(Durability.AT_ONCE, sql -> sql.script("PRAGMA user_version = 99"));
    }
    byte[] before = Files.readAllBytes(folder.resolve("trainyard.db"));

    assertThatThrownBy(() -> open(folder))
        .hasMessageStartingWith("UPGRADE NEEDED")
        .hasMessageContaining("format 99, this one reads " + Schema.FORMAT);
    assertThat(folder.resolve("trainyard.db")).hasBinaryContent(before);
  }

  @Test
  void marksAnOlderFileSoThatOlderVersionsRefuseIt() throws Exception {
    try (Database database = Database.open(folder)) {
      database.change(Durability.AT_ONCE, sql -> sql.script("PRAGMA user_version = 1"));
    }

    try (Sql sql = Schema.open(folder.resolve("trainyard.db"))) {
      assertThat(sql.number("PRAGMA user_version")).isEqualTo(DataFormat.CURRENT);
    }
  }

  @Test
  void saysThatAFileIsDamaged() throws IOException {
    Files.write(folder.resolve("trainyard.db"), Checksums.toArray(Samples.noise(9_000, 1)));

    assertThatThrownBy(() -> open(folder)).hasMessageContaining("trainyard.db is damaged");
  }

  @Test
  void anErrorInATransactionUndoesItAndFreesTheLock() {
    try (Database one = Database.open(folder);
        Database other = Database.open(folder)) {
      Database.Change failing =
          sql -> {
            sql.update("DELETE FROM identity");
            throw new StackOverflowError();
          };

      assertThatThrownBy(() -> one.change(Durability.LATER, failing)).isInstanceOf(Error.class);

      long rows = other.write(Durability.LATER, sql -> sql.number("SELECT count(*) FROM identity"));
      assertThat(rows).isOne();
    }
  }

  /** SQLite fails at its limit of pages as on a full disk. */
  @Test
  void aFullDiskIsDownAndTheWaitingRecordsAreWrittenOnceThereIsSpace() throws Exception {
    try (Database database = Database.open(folder);
        SqliteLog log = new SqliteLog(database, Clock.systemUTC())) {
      var health =
          new StorageCheck(database, new SqliteBlobRecords(database)).healthCheck().probe();
      LogWriter writer = log.writer("full", Samples.SOON, Duration.ZERO);
      database.change(Durability.LATER, sql -> sql.number("PRAGMA max_page_count = 1"));

      var first = writer.send(Samples.record(Partition.JOURNAL, "x".repeat(100_000)));
      var second = writer.send(Samples.record(Partition.JOURNAL, "small"));
      await().atMost(Samples.SOON).until(() -> health.call().status() == Health.State.DOWN);
      assertThat(health.call().why()).contains("the disk is full");
      assertThat(second).isNotDone();

      database.change(Durability.LATER, sql -> sql.number("PRAGMA max_page_count = 100000"));
      assertThat(List.of(first.join(), second.join())).containsExactly(0L, 1L);
      assertThat(health.call().status()).isEqualTo(Health.State.UP);
      writer.close(Samples.SOON);
    }
  }

  @Test
  void aSlowReaderOfALongLogDoesNotLetTheWriteAheadLogGrow() throws IOException {
    try (Stores stores = open(folder)) {
      stores.history().appendLogs(Samples.longLog("a").subList(0, 30)).join();

      stores
          .history()
          .forEachLine("a", line -> stores.history().storeSample("" + line, new byte[1 << 20]));

      assertThat(Files.size(folder.resolve("trainyard.db-wal"))).isLessThan(10_000_000);
    }
  }

  @Test
  void aReaderFailsSlowlySoThatItsCallerDoesNotSpin() {
    Stores stores = open(folder);
    LogReader reader = stores.log().reader("failing", Reading.FOLLOW);
    reader.assign(List.of(Partition.JOURNAL));
    Samples.append(stores.log(), Partition.JOURNAL, "a");
    stores.close();
    long began = System.nanoTime();

    assertThatThrownBy(() -> reader.poll(Samples.SOON)).isInstanceOf(LogException.class);
    assertThatThrownBy(() -> reader.endOffsets(reader.assignment()))
        .isInstanceOf(LogException.class);

    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(900));
  }
}
