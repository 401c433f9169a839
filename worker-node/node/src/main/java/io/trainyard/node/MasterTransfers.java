package io.trainyard.node;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.transfer.ImportAnswer;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.dataset.ImportableDataset;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.run.Run;
import io.trainyard.node.service.ClusterImportExport;
import io.trainyard.node.service.ExportRequest;
import io.trainyard.node.transfer.Exporter;
import io.trainyard.node.transfer.ImportDestination;
import io.trainyard.node.transfer.Importer;
import io.trainyard.node.weights.WeightsBlobs;
import io.trainyard.store.blob.BlobCompression;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.MetricPosition;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Connects exports and imports to a master's stores. Thread-safe. */
final class MasterTransfers
    implements ClusterImportExport, Exporter.ExportSource, ImportDestination {
  /** The REST API has the same limit. */
  private static final int MAX_LOG_LINES = 10_000;

  /** The history is usually less than a second behind, unless Cassandra was unavailable. */
  private static final Duration HISTORY_TIMEOUT = Duration.ofSeconds(15);

  private final MasterHistory history;
  private final BlobStore blobs;
  private final WeightsBlobs weights;
  private final DatasetCatalog catalog;
  private final DatasetsService datasets;
  private final Exporter exporter;
  private final Importer importer;

  MasterTransfers(
      NodeInfrastructure shared,
      MasterHistory history,
      DatasetCatalog catalog,
      DatasetsService datasets,
      String version) {
    this.history = history;
    this.blobs = shared.blobs();
    this.weights = new WeightsBlobs(blobs);
    this.catalog = catalog;
    this.datasets = datasets;
    Exporter.Cluster cluster = new Exporter.Cluster(shared.stores().log().id(), version);
    this.exporter = new Exporter(shared.journal()::registry, this, cluster, shared.clock());
    this.importer = new Importer(shared.journal(), this);
  }

  @Override
  public void exportTo(ExportRequest request, OutputStream out) throws IOException {
    exporter.write(request, out);
  }

  @Override
  public ImportAnswer importFrom(Path file) throws IOException {
    ImportAnswer answer = importer.importFile(file);
    answer.runs().stream()
        .filter(run -> run.status().equals(ImportAnswer.IMPORTED))
        .forEach(run -> history.samples().update(run.runId()));
    return answer;
  }

  @Override
  public void copyBlob(String id, OutputStream out) throws IOException {
    BlobRecord blob = blobs.find(id).orElseThrow(() -> missingBlob(id));
    if (blob.codec() != BlobCompression.NONE) {
      out.write(Checksums.toArray(blobs.readRaw(id).orElseThrow(() -> missingBlob(id))));
    } else if (!blobs.copyTo(id, out)) {
      throw missingBlob(id);
    }
  }

  private static TrainyardException missingBlob(String id) {
    return new TrainyardException(ErrorCode.INTERNAL, "The bytes of " + id + " are missing.");
  }

  @Override
  public void awaitHistory(Collection<String> runIds) {
    CompletableFuture<Void> stored = history.archiver().whenStored(runIds);
    try {
      stored.get(HISTORY_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw historyIncomplete(e);
    } catch (TimeoutException e) {
      throw historyIncomplete(e);
    } catch (ExecutionException e) {
      throw new TrainyardException(
          ErrorCode.KAFKA_UNAVAILABLE,
          "It is not known whether the runs' metrics and logs are all stored; try again.",
          e);
    } finally {
      stored.cancel(false);
    }
  }

  private static TrainyardException historyIncomplete(Exception cause) {
    return new TrainyardException(
        ErrorCode.CASSANDRA_UNAVAILABLE,
        "The runs' latest metrics and logs are not stored yet; try again in a moment.",
        cause);
  }

  @Override
  public void forEachMetric(Run run, Consumer<Metric> consumer) {
    history.table().forEachMetric(run.id(), MetricPosition.START, run.counting(), consumer);
  }

  @Override
  public List<LogLine> lastLogLines(Run run) {
    return history.table().logs(run.id(), MAX_LOG_LINES).lines();
  }

  @Override
  public DatasetView dataset(String ref) {
    return catalog.find(ref);
  }

  @Override
  public DatasetManifest manifest(String datasetId) {
    return catalog.manifest(datasetId);
  }

  @Override
  public StoreAnswer importDataset(ImportableDataset dataset) {
    return datasets.importDataset(dataset);
  }

  @Override
  public void put(BlobKind kind, ByteBuffer bytes, String runId) {
    blobs.putVerified(kind, bytes, Map.of("run", runId));
  }

  @Override
  public List<WeightsFile> storedWeights(Encoder encoder) {
    return encoder.files().stream().filter(weights::has).toList();
  }

  @Override
  public List<WeightsFile> missingWeights(Encoder encoder) {
    return encoder.files().stream().filter(file -> !weights.has(file)).toList();
  }

  @Override
  public void putWeights(WeightsFile file, BlobContent content) throws IOException {
    weights.put(file, content);
  }

  @Override
  public void appendMetrics(List<Metric> metrics) {
    history.table().appendMetrics(metrics).join();
  }

  @Override
  public void appendLogs(List<LogLine> lines) {
    history.table().appendLogs(lines).join();
  }

  @Override
  public MediaTable media() {
    return history.table().media();
  }

  @Override
  public void removeHistory(String runId) {
    history.table().remove(runId);
  }
}
