package io.trainyard.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.contract.cluster.RecoveryReport;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.ModelRemoved;
import io.trainyard.contract.run.RunState;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.dataset.FreeDiskCheck;
import io.trainyard.node.dataset.MnistFinder;
import io.trainyard.node.dataset.SyntheticDigitDataset;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.master.predict.SmallModel;
import io.trainyard.node.messaging.LogJournal;
import io.trainyard.node.run.RunBlobIds;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.Recovery;
import io.trainyard.node.testing.IdxFixture;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobGarbageCollector;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobRetention;
import io.trainyard.store.blob.DroppedCheckpoints;
import io.trainyard.store.testing.TestStores;
import io.trainyard.store.testing.WithBothStores;
import io.trainyard.system.download.Downloader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;

@WithBothStores
@SuppressWarnings("NullAway.Init")
class RecoveryServiceIT {
  private static final String RUN = "0123456789abcdef";
  @Parameter TestStores testStores;
  @TempDir Path folder;
  @AutoClose private LogJournal journal;
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private Stores stores;
  private DatasetCatalog catalog;
  private DatasetsService datasets;
  private BlobRetention retention;
  private String model;
  private String dataset;

  /** The journal does not know the run of a model, and a dataset has lost its row. */
  @BeforeEach
  void loseRecords() throws IOException {
    stores = testStores.empty();
    journal = new LogJournal(stores.log());
    journal.start().join();
    catalog = new DatasetCatalog(stores.datasets(), stores.blobs());
    retention =
        new BlobRetention(
            new DroppedCheckpoints(),
            new RecordedDeletions(journal::registry, catalog),
            Duration.ofDays(1));
    datasets =
        new DatasetsService(
            stores.datasets(),
            stores.blobs(),
            new BlobCache(stores.cache(), stores.blobs(), meters),
            new MnistFinder(Optional.empty(), folder, List.of(), new Downloader(Map.of())),
            SyntheticDigitDataset.likeMnist(),
            id -> List.of(),
            FreeDiskCheck.of(folder, 0),
            view -> {},
            Clock.systemUTC());
    model =
        stores
            .blobs()
            .put(BlobKind.MODEL, ByteBuffer.wrap(SmallModel.file(1)), Map.of("run", RUN))
            .id();
    dataset = add("lost", 2);
    stores.datasets().remove(dataset);
  }

  /** All have the same training items. */
  private String add(String name, int testSeed) throws IOException {
    Path labels = IdxFixture.labels(folder.resolve(name + "-labels"), 60);
    datasets.add(
        new DatasetUpload(
            name,
            new DatasetUpload.Content.Idx(
                IdxFixture.images(folder.resolve(name), 60, 1),
                labels,
                IdxFixture.images(folder.resolve(name + "-test"), 60, testSeed),
                labels,
                ""),
            UploadOptions.NONE,
            false,
            null));
    return catalog.find(name).id();
  }

  private Set<String> blobsOfRuns() {
    return RunBlobIds.of(journal.registry());
  }

  private static Clock after(int days) {
    return Clock.offset(Clock.systemUTC(), Duration.ofDays(days));
  }

  private Recovery recoveryAfter(int days) {
    return new RecoveryService(
        stores, journal, datasets, retention, this::blobsOfRuns, after(days));
  }

  private void collectForDays() {
    for (int days : List.of(2, 4)) {
      new BlobGarbageCollector(
              stores.blobs(),
              List.of(catalog::referencedBlobs, this::blobsOfRuns),
              retention,
              after(days),
              meters)
          .tick();
    }
  }

  @Test
  void keepsAndRecoversOnceAndThenDeletesWithTheRun() {
    collectForDays();

    RecoveryReport report = recoveryAfter(0).recover();

    assertThat(report)
        .isEqualTo(
            new RecoveryReport(
                List.of(RUN), List.of("lost"), List.of(), new Leftovers(0, 0, 0, 0, 0, 0)));
    assertThat(recoveryAfter(0).recover().runs()).isEmpty();
    assertThat(recoveryAfter(9).prune().exist()).isFalse();
    journal.append(new ModelRemoved(RUN, model)).join();
    assertThat(recoveryAfter(0).recover().runs()).isEmpty();
    datasets.remove("lost");
    collectForDays();
    assertThat(stores.blobs().all()).isEmpty();
  }

  @Test
  void theFilesOfAScriptAreNoLeftoversAndGoWhenNoRunNamesThem() {
    Leftovers before = recoveryAfter(1).leftovers();
    journal.append(RunScenario.script("s", null)).join();
    String replaced = storeFile("first weights");
    String kept = storeFile("last weights");
    journal.append(RunScenario.end("s", RunState.SUCCEEDED, 0)).join();
    assertThat(recoveryAfter(1).leftovers()).isEqualTo(before);

    collectForDays();
    assertThat(stores.blobs().all())
        .extracting(BlobRecord::id)
        .contains(kept)
        .doesNotContain(replaced);

    journal.append(new JournalEvent.Removed("s")).join();
    collectForDays();
    assertThat(stores.blobs().find(kept)).isEmpty();
  }

  private String storeFile(String content) {
    BlobRecord blob =
        stores
            .blobs()
            .put(
                BlobKind.MANIFEST,
                StandardCharsets.UTF_8.encode(content),
                Map.of(BlobRecord.RUN, "s"));
    journal.append(RunScenario.file("s", "weights.pt", blob.id(), blob.rawBytes())).join();
    return blob.id();
  }

  /** A record that was restored from its file does not name a run. */
  @Test
  void aUsersJsonIsNoDataset() {
    for (String json :
        List.of(
            "null", "{}", "{\"itemShape\":[],\"labels\":[],\"classes\":2,\"synthetic\":false}")) {
      stores.blobs().put(BlobKind.MANIFEST, StandardCharsets.UTF_8.encode(json), Map.of());
    }

    collectForDays();

    assertThat(recoveryAfter(1).leftovers().datasets()).isOne();
  }

  @Test
  void countsAsUnlistedOnlyWhatHasLostItsRecord() throws IOException {
    Recovery recovery = recoveryAfter(1);
    assertThat(recovery.unlisted())
        .extracting(Leftovers::models, Leftovers::datasets, Leftovers::blobs)
        .containsExactly(1, 1, 2);

    recovery.recover();
    stores.blobs().put(BlobKind.MODEL, ByteBuffer.wrap(SmallModel.file(2)), Map.of("run", RUN));

    assertThat(recovery.leftovers().models()).isOne();
    assertThat(recovery.unlisted().exist()).isFalse();
  }

  @Test
  void removingADatasetSparesTheChunksOfALostOne() throws IOException {
    Set<String> chunks = catalog.blobsOf(add("other", 3));
    assertThat(chunks).containsAnyElementsOf(catalog.blobsOf(dataset));

    datasets.remove("other");
    chunks.forEach(stores.blobs()::discard);
    collectForDays();

    assertThat(recoveryAfter(0).recover().datasets()).containsExactly("lost");
  }

  @Test
  void prunesOnlyWhatIsOldAndUnnamed() throws IOException {
    Set<String> named = catalog.blobsOf(add("other", 3));
    assertThat(recoveryAfter(0).prune().exist()).isFalse();
    Leftovers found = recoveryAfter(0).leftovers();

    assertThat(recoveryAfter(1).prune()).isEqualTo(found);

    assertThat(List.of(found.models(), found.datasets())).containsExactly(1, 1);
    assertThat(stores.blobs().all()).extracting(BlobRecord::id).hasSameElementsAs(named);
    assertThat(stores.blobs().idsWithoutRecord()).isEmpty();
  }

  @Test
  void namesWhatIsDamagedOrMissingAndRecoversTheRest() throws IOException {
    testStores.damage(model);
    stores.blobs().remove(add("other", 3));

    RecoveryReport report = recoveryAfter(0).recover();

    assertThat(report.datasets()).containsExactly("lost");
    assertThat(report.lost())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("Dataset other"),
            line -> assertThat(line).contains(RUN, "damaged"));
    datasets.remove("other");
    assertThat(catalog.list()).hasSize(1);
  }
}
