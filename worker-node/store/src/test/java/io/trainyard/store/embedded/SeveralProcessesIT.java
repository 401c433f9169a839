package io.trainyard.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.testing.EmbeddedTestStores;
import io.trainyard.store.testing.Samples;
import io.trainyard.store.testing.TestStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes that share a folder. */
@Tag("long")
class SeveralProcessesIT {
  @TempDir Path output;
  @AutoClose private final EmbeddedTestStores stores = TestStores.embedded();
  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void killAll() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @Test
  void processesOpenANewFolderAtOnceAndLoseNothingThatWasAcknowledgedWhenTheyAreKilled()
      throws IOException {
    startTogether(3);
    IntStream.range(0, 3).forEach(this::awaitMoreRecords);
    processes.get(0).destroyForcibly().onExit().join();
    IntStream.range(1, 3).forEach(this::awaitMoreRecords);
    killAll();

    RecordLog log = stores.stores().log();
    List<LogRecord> records = Samples.read(log, Partition.JOURNAL);
    List<String> found = records.stream().map(r -> r.offset() + " " + Samples.text(r)).toList();
    for (int i = 0; i < 3; i++) {
      assertThat(lines(i, "log ")).containsExactly(log.id());
      assertThat(found).containsAll(lines(i, "stored "));
    }
    assertThat(records.stream().map(LogRecord::offset).toList())
        .isEqualTo(LongStream.range(0, records.size()).boxed().toList());
    assertThat(records).extracting(Samples::text).doesNotHaveDuplicates();
    records.forEach(record -> stores.stores().blobs().verify(Samples.text(record)));
    assertThat(Samples.append(log, Partition.JOURNAL, "next")).containsExactly((long) found.size());
  }

  @Test
  void aReaderFollowsWhatAnotherProcessAppends() throws IOException {
    try (LogReader reader = stores.stores().log().reader("follow", Reading.TAIL)) {
      reader.assign(List.of(Partition.JOURNAL));
      reader.seek(Partition.JOURNAL, 0);

      startTogether(1);

      assertThat(Samples.take(reader, 20).get(19).offset()).isEqualTo(19);
    }
  }

  private void startTogether(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      processes.add(
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  // A killed process cannot delete its copy of SQLite's library.
                  "-Djava.io.tmpdir=" + output,
                  "-cp",
                  System.getProperty("java.class.path"),
                  AppenderMain.class.getName(),
                  stores.folder().toString(),
                  Integer.toString(i * 1_000_000))
              .redirectErrorStream(true)
              .redirectOutput(output.resolve(i + ".txt").toFile())
              .start());
    }
    await()
        .atMost(Samples.SOON)
        .until(() -> IntStream.range(0, count).noneMatch(i -> lines(i, "ready").isEmpty()));
    for (Process process : processes) {
      process.getOutputStream().close();
    }
  }

  private void awaitMoreRecords(int process) {
    int before = lines(process, "stored ").size();
    await()
        .atMost(Samples.SOON)
        .untilAsserted(() ->
            assertThat(lines(process, "stored "))
                .as(() -> String.join("\n", lines(process, "")))
                .hasSizeGreaterThan(before + 30));
  }

  /** Without a last line that is not whole. */
  private List<String> lines(int process, String prefix) {
    try {
      String text = Files.readString(output.resolve(process + ".txt"));
      return text.substring(0, text.lastIndexOf('\n') + 1)
          .lines()
          .filter(line -> line.startsWith(prefix))
          .map(line -> line.substring(prefix.length()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
