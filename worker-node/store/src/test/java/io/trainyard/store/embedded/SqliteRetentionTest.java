package io.trainyard.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.testing.EmbeddedTestStores;
import io.trainyard.store.testing.Samples;
import io.trainyard.store.testing.TestStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SqliteRetentionTest {
  private static final Partition METRICS = new Partition(Topics.METRICS, 0);
  private static final Partition TASKS = new Partition(Topics.TASKS, 0);

  @AutoClose private final EmbeddedTestStores stores = TestStores.embedded();
  private final RecordLog log = stores.stores().log();

  private void tickAfter(Duration time, Optional<Duration> limit) {
    Clock later = Clock.offset(Clock.systemUTC(), time);
    stores.open(later, new SimpleMeterRegistry()).log().retention(limit).run();
  }

  private List<Long> offsets(Partition partition) {
    return Samples.read(log, partition).stream().map(LogRecord::offset).toList();
  }

  @Test
  void eachTopicKeepsItsRecordsForItsTimeAndOffsetsNeverRestart() {
    List<Partition> all = List.of(Partition.JOURNAL, TASKS, Partition.HEARTBEATS);
    all.forEach(partition -> Samples.append(log, partition, "a", "b"));

    tickAfter(Duration.ofHours(2), Optional.empty());
    assertThat(all).map(partition -> offsets(partition).size()).containsExactly(2, 2, 0);
    tickAfter(Duration.ofHours(2), Optional.of(Duration.ofMinutes(90)));
    assertThat(all).map(partition -> offsets(partition).size()).containsExactly(2, 0, 0);

    assertThat(Samples.append(log, TASKS, "c")).containsExactly(2L);
    assertThat(offsets(TASKS)).containsExactly(2L);
  }

  @Test
  void telemetryStaysUntilTheHistoryHasIt() {
    Samples.append(log, METRICS, "a", "b", "c");

    tickAfter(Duration.ofDays(30), Optional.empty());
    assertThat(offsets(METRICS)).containsExactly(0L, 1L, 2L);

    log.saveBookmarks(RecordLog.HISTORY_GROUP, Map.of(METRICS, 2L)).join();
    tickAfter(Duration.ofDays(30), Optional.empty());
    assertThat(offsets(METRICS)).containsExactly(2L);
  }

  @Test
  void theFileShrinks() throws IOException {
    Samples.append(log, Collections.nCopies(12_000, Samples.record(TASKS, "x".repeat(900))));
    Path file = stores.folder().resolve("trainyard.db");
    assertThat(Files.size(file)).isGreaterThan(6_000_000);

    tickAfter(Duration.ofDays(8), Optional.empty());

    // No connection ends: a master that runs for weeks must give the space back, too.
    assertThat(Files.size(file)).isLessThan(500_000);
  }
}
