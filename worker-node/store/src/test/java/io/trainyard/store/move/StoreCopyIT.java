package io.trainyard.store.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.token.TokenView;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.blob.EmbeddingKey;
import io.trainyard.store.blob.EmbeddingTable;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.LogRestorer;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.table.MetricPosition;
import io.trainyard.store.table.StoredMedia;
import io.trainyard.store.table.TokenStore;
import io.trainyard.store.testing.ClusterTestStores;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import io.trainyard.store.testing.Samples;
import io.trainyard.store.testing.TestStores;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Moves between SQLite and the real services. */
@ExtendWith(RealServicesExtension.class)
@Tag("long")
class StoreCopyIT {
  private static final Partition METRICS = new Partition(Topics.METRICS, 3);
  private static final Partition EXPIRED = new Partition(Topics.LOGS, 1);
  private static final long FIRST = 60_000;
  private static final TokenView TOKEN = new TokenView("t1", "shop", "best", Samples.NOON, null);
  private static final ByteBuffer CHUNK = Samples.noise(200_000, 1);
  private static final ByteBuffer MODEL = Samples.noise(2_500_000, 2);
  private static final EmbeddingKey KEY = new EmbeddingKey(Checksums.sha256(CHUNK), "e", 4, 2);

  private static final StoredMedia TEXT =
      new StoredMedia(1, 0, new ScriptMedia.Text("t", 2, 3, "x"));

  @AutoClose private final TestStores source = TestStores.embedded();
  @AutoClose private final TestStores target = TestStores.embedded();

  private final List<String> notes = new ArrayList<>();
  private final List<String> progress = new ArrayList<>();

  /** The last record is from a computer whose clock is a day ahead. */
  private final List<LogRecord> journal =
      List.of(
          new LogRecord(0, 1_000, Samples.record(Partition.JOURNAL, "old")),
          new LogRecord(1, 999, new NewRecord(Partition.JOURNAL, null, null, null)),
          new LogRecord(2, 5_000, Samples.record(Partition.JOURNAL, "x".repeat(5 << 20))),
          new LogRecord(3, daysAgo(-1), Samples.record(Partition.JOURNAL, "ahead")));

  private final List<LogRecord> metrics =
      LongStream.range(FIRST, FIRST + 1_200)
          .mapToObj(at -> new LogRecord(at, daysAgo(2) + at, Samples.record(METRICS, "m" + at)))
          .toList();

  private static long daysAgo(int days) {
    return Instant.now().minus(Duration.ofDays(days)).toEpochMilli();
  }

  private void fill(Stores stores) {
    try (LogRestorer restorer = stores.log().restorer()) {
      restorer.append(journal);
      restorer.skipTo(METRICS, FIRST);
      restorer.append(metrics);
      restorer.skipTo(EXPIRED, 7);
    }
    stores.log().saveBookmarks(RecordLog.HISTORY_GROUP, Map.of(METRICS, FIRST + 5)).join();
    stores.log().saveBookmarks(RecordLog.WORKER_START_GROUP, Map.of(Partition.JOURNAL, 2L)).join();
    stores.blobs().put(BlobKind.CHUNK, CHUNK, Map.of("name", "iris"));
    stores.blobs().put(BlobKind.MODEL, MODEL, Map.of("run", "a"));
    stores.blobs().embeddings().write(KEY, new EmbeddingTable.Entry("w", Samples.noise(64, 3)));
    stores.datasets().put(Samples.dataset("d1", "iris"));
    stores.tokens().add("valid", TOKEN);
    stores.tokens().add("revoked", TOKEN);
    stores.tokens().revoke("revoked");
    stores.history().appendLogs(Samples.longLog("a")).join();
    stores.history().appendMetrics(List.of(Samples.point("a", 1, 1))).join();
    stores.history().storeSample("a", new byte[] {7});
    stores.history().media().append("a", List.of(TEXT));
  }

  private void assertFilled(Stores stores) {
    RecordLog log = stores.log();
    assertThat(describe(Samples.read(log, Partition.JOURNAL))).isEqualTo(describe(journal));
    assertThat(describe(Samples.read(log, METRICS))).isEqualTo(describe(metrics));
    assertThat(Samples.read(log, EXPIRED)).isEmpty();
    assertThat(log.endOffset(EXPIRED).join()).isEqualTo(7);
    assertThat(log.bookmarks(RecordLog.HISTORY_GROUP).join()).isEqualTo(Map.of(METRICS, FIRST + 5));
    assertThat(log.bookmarks(RecordLog.WORKER_START_GROUP).join())
        .isEqualTo(Map.of(Partition.JOURNAL, 2L));
    assertThat(stores.blobs().readRaw(KEY.chunkId())).contains(CHUNK);
    assertThat(stores.blobs().readRaw(Checksums.sha256(MODEL))).contains(MODEL);
    assertThat(stores.blobs().all())
        .extracting(BlobRecord::attributes)
        .containsExactlyInAnyOrder(Map.of("name", "iris"), Map.of("run", "a"));
    assertThat(stores.blobs().embeddings().read(List.of(KEY)).get(0))
        .contains(new EmbeddingTable.Entry("w", Samples.noise(64, 3)));
    assertThat(stores.datasets().all()).containsExactly(Samples.dataset("d1", "iris"));
    assertThat(stores.tokens().read())
        .isEqualTo(new TokenStore.Content(Map.of("valid", TOKEN), Set.of("revoked")));
    assertThat(Samples.lines(stores, "a")).hasSize(2_600);
    assertThat(Set.copyOf(Samples.lines(stores, "a"))).isEqualTo(Set.copyOf(Samples.longLog("a")));
    List<Metric> points = new ArrayList<>();
    stores.history().forEachMetric("a", MetricPosition.START, Counting.EVERYTHING, points::add);
    assertThat(points).containsExactly(Samples.point("a", 1, 1));
    assertThat(stores.history().sample("a")).hasValue(new byte[] {7});
    assertThat(stores.history().media().atStep("a", "t", 2)).containsExactly(TEXT);
  }

  private static List<String> describe(List<LogRecord> records) {
    return records.stream()
        .map(r ->
            "%d at %d: %s %s %d"
                .formatted(
                    r.offset(),
                    r.timestamp(),
                    r.content().key(),
                    Arrays.toString(r.content().header()),
                    Arrays.hashCode(r.content().value())))
        .toList();
  }

  private void move(Stores from, Stores to, Runnable beforeAudit) {
    MoveListener listener =
        new MoveListener() {
          @Override
          public void progress(Stage stage, int percent) {
            progress.add(stage + " " + percent);
            if (stage == Stage.AUDIT && percent == 0) {
              beforeAudit.run();
            }
          }

          @Override
          public void note(String sentence) {
            notes.add(sentence);
          }
        };
    new StoreCopy(from, to, listener).run();
  }

  private static String putDamaged(TestStores into, BlobKind kind, long seed) {
    String id = into.stores().blobs().put(kind, Samples.noise(9_000, seed), Map.of()).id();
    into.damage(id);
    return id.substring(0, 12);
  }

  private void assertLeavesOutDamagedBlobs(TestStores from, Stores to) {
    String chunk = putDamaged(from, BlobKind.CHUNK, 8);
    String model = putDamaged(from, BlobKind.MODEL, 9);
    notes.clear();

    move(from.stores(), to, () -> {});

    assertFilled(to);
    assertThat(notes)
        .containsExactlyInAnyOrder(
            "The chunk " + chunk + " is damaged, and is left out.",
            "The model " + model + " is damaged, and is left out.");
  }

  @Test
  void movesAllButDamagedBlobsToTheClusterAndBack(RealServices services) throws Exception {
    try (TestStores cluster = new ClusterTestStores(services)) {
      Stores inCluster = cluster.empty();
      List<Config> settings = topicSettings(services);
      fill(source.stores());

      assertLeavesOutDamagedBlobs(source, inCluster);
      assertThat(progress).containsSubsequence("COPY 0", "COPY 100", "AUDIT 0", "AUDIT 100");
      assertThat(topicSettings(services)).isEqualTo(settings);
      assertLeavesOutDamagedBlobs(cluster, target.stores());

      assertThatThrownBy(() -> move(target.stores(), inCluster, () -> {}))
          .hasMessage("The target of the move has data already.");
      assertGoesOn(inCluster.log());
      assertGoesOn(target.stores().log());
    }
  }

  private static void assertGoesOn(RecordLog log) {
    long before = System.currentTimeMillis();
    assertThat(Samples.append(log, EXPIRED, "next")).containsExactly(7L);
    assertThat(Samples.read(log, EXPIRED).get(0).timestamp())
        .isBetween(before, System.currentTimeMillis());
  }

  private static List<Config> topicSettings(RealServices services) throws Exception {
    List<ConfigResource> topics =
        Topics.names().stream().map(n -> new ConfigResource(ConfigResource.Type.TOPIC, n)).toList();
    try (Admin admin = services.kafka().clients().admin("settings")) {
      return topics.stream().map(admin.describeConfigs(topics).all().get()::get).toList();
    }
  }

  /** Each is data in an empty store, and a difference in a copy. */
  private static List<Consumer<Stores>> additions() {
    return List.of(
        to -> Samples.append(to.log(), Partition.JOURNAL, "more"),
        to -> Samples.append(to.log(), METRICS, "more"),
        to -> to.blobs().put(BlobKind.MODEL, MODEL, Map.of("run", "other")),
        to -> to.datasets().put(Samples.dataset("d1", "other")),
        to -> to.tokens().revoke("valid"),
        to -> to.tokens().add("another", TOKEN),
        to -> to.history().appendMetrics(List.of(Samples.point("a", 1, 2))).join());
  }

  @Test
  void refusesATargetWithAnyDataBeforeItCopies() {
    for (Consumer<Stores> addition : additions()) {
      addition.accept(target.empty());

      assertThatThrownBy(() -> move(source.stores(), target.stores(), () -> {}))
          .hasMessage("The target of the move has data already.");
    }
    assertThat(progress).isEmpty();
  }

  @Test
  void theAuditNoticesEachKindOfDifference() {
    fill(source.stores());
    List<Consumer<Stores>> changes = new ArrayList<>(additions());
    changes.add(to -> to.blobs().embeddings().rows().delete(KEY.chunkId()));
    changes.add(to -> to.history().deleteSample("a"));
    changes.add(to -> to.datasets().addSource("d1", "another"));
    changes.add(to -> to.log().saveBookmarks(RecordLog.HISTORY_GROUP, Map.of(METRICS, 1L)).join());

    for (Consumer<Stores> change : changes) {
      Stores to = target.empty();
      assertThatThrownBy(() -> move(source.stores(), to, () -> change.accept(to)))
          .as("change %d", changes.indexOf(change))
          .hasMessageContaining("differs");
    }
    assertThatThrownBy(
            () -> move(source.stores(), target.empty(), () -> target.damage(KEY.chunkId())))
        .isInstanceOf(CorruptBlobException.class);
    assertThatThrownBy(() ->
            move(source.stores(), target.empty(), () -> target.deleteBefore(METRICS, FIRST + 1)))
        .isInstanceOf(LogException.OffsetGone.class);
  }
}
