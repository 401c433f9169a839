package io.trainyard.node;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.engine.encoder.Chronos;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.node.audit.Auditor;
import io.trainyard.node.cache.StoredFiles;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.dataset.FreeDiskCheck;
import io.trainyard.node.dataset.MnistFinder;
import io.trainyard.node.dataset.SyntheticDigitDataset;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.node.dataset.stored.VersionChain;
import io.trainyard.node.dataset.stored.VersionChains;
import io.trainyard.node.history.CompleteHistories;
import io.trainyard.node.history.HistorySink;
import io.trainyard.node.history.IndexedRun;
import io.trainyard.node.history.SampledMetrics;
import io.trainyard.node.history.SeriesService;
import io.trainyard.node.history.TelemetryArchiver;
import io.trainyard.node.lookup.NotFound;
import io.trainyard.node.master.ModelService;
import io.trainyard.node.master.RunService;
import io.trainyard.node.master.StorageService;
import io.trainyard.node.master.StoredModelOnnxWriter;
import io.trainyard.node.master.assessment.AssessmentService;
import io.trainyard.node.master.maintenance.BlobsReferencedByRuns;
import io.trainyard.node.master.maintenance.DroppedCheckpointFinder;
import io.trainyard.node.master.maintenance.StoreMaintenance;
import io.trainyard.node.master.predict.LoadedEncoder;
import io.trainyard.node.master.predict.ModelPreparations;
import io.trainyard.node.master.predict.PredictionService;
import io.trainyard.node.master.predict.StoredModelLoader;
import io.trainyard.node.master.predict.StoredTestData;
import io.trainyard.node.master.weights.Hub;
import io.trainyard.node.master.weights.WeightsFinder;
import io.trainyard.node.master.weights.WeightsService;
import io.trainyard.node.messaging.AuditJournalReader;
import io.trainyard.node.recovery.RecordedDeletions;
import io.trainyard.node.recovery.RecoveryService;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Recovery;
import io.trainyard.node.service.Series;
import io.trainyard.node.team.People;
import io.trainyard.node.team.RememberedTokens;
import io.trainyard.node.team.StorageLimit;
import io.trainyard.node.team.TokenRows;
import io.trainyard.node.time.CoalescingTask;
import io.trainyard.node.weights.WeightsBlobs;
import io.trainyard.store.blob.BlobGarbageCollector;
import io.trainyard.store.blob.BlobRetention;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.DroppedCheckpoints;
import io.trainyard.store.blob.UnreferencedBlobCounter;
import io.trainyard.store.table.RunHistory;
import io.trainyard.system.download.Downloader;
import java.io.File;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Creates the parts of a master that use its stores: datasets, models, history and maintenance. */
final class MasterStores {
  private static final Duration JOURNAL_TIMEOUT = Duration.ofSeconds(10);

  private final NodeConfig config;
  private final NodeResources nodeResources;
  private final NodeInfrastructure shared;
  private final RunHistory runHistory;
  private final SampledMetrics sampledMetrics;
  private final DatasetCatalog catalog;
  private final Downloader downloader = new Downloader(System.getenv());
  private final WeightsService encoders;
  private final DroppedCheckpoints droppedCheckpoints = new DroppedCheckpoints();
  private final List<Consumer<List<Metric>>> metricListeners = new CopyOnWriteArrayList<>();

  /** Call before the replay, which shows the checkpoints that were dropped before this start. */
  MasterStores(NodeConfig config, NodeResources nodeResources, NodeInfrastructure shared) {
    this.config = config;
    this.nodeResources = nodeResources;
    this.shared = shared;
    this.runHistory = shared.stores().history();
    this.sampledMetrics = new SampledMetrics(runHistory, this::counting, this::isRemoved);
    this.catalog = new DatasetCatalog(shared.stores().datasets(), shared.blobs());
    this.encoders = newEncoders();
    shared.journal().listen(new DroppedCheckpointFinder(droppedCheckpoints));
  }

  private WeightsService newEncoders() {
    ExecutorService threads = nodeResources.threads("weights", Encoder.values().length);
    WeightsFinder finder =
        new WeightsFinder(
            config.weightsDir(),
            NodeInfrastructure.weightsCache(config),
            new Hub(System.getenv(), downloader),
            folder -> folder.toFile().getUsableSpace());
    return new WeightsService(
        Encoder::files, finder, new WeightsBlobs(shared.blobs()), threads, System::nanoTime);
  }

  WeightsService encoders() {
    return encoders;
  }

  /**
   * Starts to copy metrics and log lines from the log to the run history. Call after the replay:
   * before, removed runs and log lines that do not count are unknown and would be stored.
   */
  TelemetryArchiver startTelemetryArchiver() {
    metricListeners.add(sampledMetrics::update);
    HistorySink sink =
        new HistorySink(
            runHistory::appendMetrics,
            runHistory::appendLogs,
            stored -> metricListeners.forEach(listener -> listener.accept(stored)),
            runHistory::remove);
    TelemetryArchiver archiver =
        new TelemetryArchiver(shared.log(), sink, this::counting, this::isRemoved, shared.meters());
    nodeResources.closeLater("history", archiver).start();
    return archiver;
  }

  private Counting counting(String runId) {
    return shared.journal().registry().find(runId).map(Run::counting).orElse(Counting.EVERYTHING);
  }

  private boolean isRemoved(String runId) {
    return shared.journal().registry().removed().contains(runId);
  }

  /** Creates the predictions, whose thread loads the native libraries at the first one. */
  PredictionService predictions() {
    ExecutorService nativeThread = nodeResources.threads("predictions", 1);
    ScheduledExecutorService encoderThread = nodeResources.scheduler("encoder");
    return new PredictionService(
        shared.journal()::registry,
        new StoredModelLoader(shared.blobs()::copyTo),
        new LoadedEncoder(
            embedding -> embedding.open(weights()),
            encoder -> Chronos.open(encoder, weights()),
            encoderThread),
        catalog::manifest,
        new StoredTestData(shared.cache(), shared.blobs().embeddings()),
        nativeThread,
        System::nanoTime);
  }

  /** Reads the tokens, and starts to follow the changes of other masters. */
  TokenRows startTokens() {
    TokenRows tokens =
        new TokenRows(
            new RememberedTokens(shared.stores().tokens(), config.home()), shared.clock());
    ScheduledExecutorService thread = nodeResources.scheduler("tokens");
    CoalescingTask.repeat(thread, Duration.ZERO, TokenRows.REFRESH_INTERVAL, () -> refresh(tokens));
    return tokens;
  }

  /**
   * Also revokes tokens after {@code unshare}, which writes a file in case no master is running.
   */
  private void refresh(TokenRows tokens) {
    tokens.refresh();
    File ended = config.home().resolve("sharing-ended").toFile();
    try {
      // This time is 0 without the file.
      new People(tokens).endSharing(Instant.ofEpochMilli(ended.lastModified()));
    } catch (TrainyardException | UncheckedIOException e) {
      LoggerFactory.getLogger(MasterStores.class)
          .warn("The tokens of people cannot be revoked yet: {}", e.getMessage());
    }
  }

  private WeightsSource weights() {
    return encoders.fetchingWhatLacks(shared.weights());
  }

  /** Starts to repair missing replicas, and to delete data that has expired. */
  void startMaintenance(DatasetsService datasets, ModelService models) {
    BlobRetention retention = retention();
    nodeResources
        .closeLater("store maintenance", new StoreMaintenance())
        .start(
            shared.stores().repair(catalog),
            shared.stores().backup(),
            new BlobGarbageCollector(
                shared.blobs(), referencedBlobs(), retention, shared.clock(), shared.meters()),
            List.of(
                datasets.uploads()::discardExpired,
                models::measureThresholds,
                shared.log().retention(config.retention().topicMinutes().map(Duration::ofMinutes))),
            retention.ofDeletedRuns());
  }

  private BlobRetention retention() {
    return new BlobRetention(
        droppedCheckpoints,
        new RecordedDeletions(shared.journal()::registry, catalog),
        Duration.ofMinutes(config.retention().deletedRunMinutes()));
  }

  Recovery recovery(DatasetsService datasets) {
    return new RecoveryService(
        shared.stores(),
        shared.journal(),
        datasets,
        retention(),
        new BlobsReferencedByRuns(shared.journal(), JOURNAL_TIMEOUT),
        shared.clock());
  }

  StorageService storage() {
    return new StorageService(
        shared.blobs(),
        shared.journal()::registry,
        () -> retention().awaitingDeletion(referencedBlobs()));
  }

  private List<Supplier<Set<String>>> referencedBlobs() {
    return List.of(
        catalog::referencedBlobs,
        WeightsBlobs::referenced,
        new BlobsReferencedByRuns(shared.journal(), JOURNAL_TIMEOUT));
  }

  /** Creates the audit, which checks that everything the journal references exists. */
  Auditor auditor(RunService runs) {
    return new Auditor(
        new Auditor.AuditSources(
            shared.journal()::registry,
            new AuditJournalReader(shared.log(), System::nanoTime)::replay,
            shared.blobs()::verify,
            (run, registry) -> runs.explanation(run, registry).sentence(),
            shared.stores()::countUnderReplicated,
            new UnreferencedBlobCounter(shared.blobs(), referencedBlobs(), shared.clock())::count),
        shared.clock(),
        System::nanoTime);
  }

  DatasetCatalog catalog() {
    return catalog;
  }

  DatasetsService datasets(StorageLimit limit) {
    return new DatasetsService(
        shared.stores().datasets(),
        shared.blobs(),
        shared.cache(),
        new MnistFinder(
            config.mnistDir(),
            config.home().resolve("cache/mnist"),
            config.mnist().mirrors(),
            downloader),
        SyntheticDigitDataset.likeMnist(),
        this::usersOf,
        FreeDiskCheck.of(config.dataDir().resolve("staging"), FreeDiskCheck.DEFAULT_MIN_FREE_BYTES),
        limit::checkRoomFor,
        shared.clock());
  }

  /** Returns empty if the dataset with this id is no longer stored. */
  Optional<VersionChain> versions(String id) {
    return VersionChain.find(id, catalog::manifest, shared.cache()::bytes);
  }

  /** Lists the unfinished runs and searches. A queued run may know only the dataset's name. */
  private List<String> usersOf(String datasetId) {
    DatasetView dataset = catalog.find(datasetId);
    RunRegistry registry = shared.journal().registry();
    Stream<String> runs =
        registry
            .newestFirst()
            .filter(run -> !run.hasEnded() && isTrainedOn(run, dataset))
            .map(Run::id);
    Stream<String> searches =
        registry.searches().active().stream()
            .filter(search -> datasetId.equals(search.spec().datasetId()))
            .map(search -> "search " + search.id());
    return Stream.concat(runs, searches).toList();
  }

  private static boolean isTrainedOn(Run run, DatasetView dataset) {
    if (run.datasetId() != null) {
      return dataset.id().equals(run.datasetId());
    }
    return run.spec() instanceof TrainingSpec training && isNamedBy(dataset, training.dataset());
  }

  private static boolean isNamedBy(DatasetView dataset, String requested) {
    return new VersionChains(List.of(dataset)).find(requested).isPresent()
        || dataset.id().startsWith(requested);
  }

  ModelService models(AssessmentService assessments) {
    StoredFiles files = shared.blobs()::copyTo;
    return new ModelService(
        shared.journal(),
        files,
        shared.blobs()::release,
        new StoredModelOnnxWriter(
            files, new ModelPreparations(catalog::manifest)::of, weights(), this::itemsOf),
        assessments::estimateAt);
  }

  private Optional<StoredItems> itemsOf(String dataset) {
    return NotFound.asEmpty(ErrorCode.DATASET_NOT_FOUND, () -> catalog.manifest(dataset))
        .map(manifest ->
            new StoredItems(
                manifest, blob -> Checksums.toArray(shared.blobs().readRaw(blob).orElseThrow())));
  }

  /** Starts to load the index of curves, and to keep it up to date. */
  Series startSeries(MasterHistory history, Consumer<String> awaitHistory) {
    SeriesService series =
        new SeriesService(
            new IndexedRun.Sources(
                runHistory,
                runHistory.table().series(),
                this::counting,
                this::isRemoved,
                awaitHistory,
                shared.clock()),
            shared.journal()::registry,
            history.complete()::awaitLastRecords,
            nodeResources.threads("series requests", 2));
    metricListeners.addFirst(series::onMetricsStored);
    CoalescingTask.repeat(
        nodeResources.scheduler("series"),
        Duration.ZERO,
        SeriesService.REFRESH_INTERVAL,
        series::refresh);
    return series;
  }

  MasterHistory history(TelemetryArchiver archiver) {
    CompleteHistories complete =
        new CompleteHistories(
            shared.journal()::registry,
            archiver::whenAllStored,
            shared.stores()::isDegraded,
            shared.clock());
    return new MasterHistory(runHistory, sampledMetrics, archiver, shared, complete);
  }
}
