package io.trainyard.node.transfer;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.dataset.ImportableDataset;
import io.trainyard.node.run.Run;
import io.trainyard.node.script.InMemoryMedia;
import io.trainyard.node.testing.SampleRecords;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.table.MediaTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** The data of a cluster in memory, for exports and imports. Used by one thread. */
final class InMemoryStore implements Exporter.ExportSource, ImportDestination {
  static final String WEIGHTS_TEXT = "the weights of an encoder";

  /** Stands for the files of every encoder. */
  static final WeightsFile WEIGHTS =
      new WeightsFile(
          "maker/encoder",
          "1",
          "model.safetensors",
          WEIGHTS_TEXT.length(),
          Checksums.sha256(StandardCharsets.UTF_8.encode(WEIGHTS_TEXT)));

  final Map<String, byte[]> blobs = new HashMap<>();
  final Map<String, DatasetView> datasets = new HashMap<>();
  final List<Metric> metrics = new ArrayList<>();

  /** Metrics that reach the history only when somebody waits for them. */
  final List<Metric> pendingMetrics = new ArrayList<>();

  final List<LogLine> lines = new ArrayList<>();

  final InMemoryMedia media = new InMemoryMedia();

  boolean isEmpty() {
    return blobs.isEmpty() && datasets.isEmpty() && metrics.isEmpty() && lines.isEmpty();
  }

  String put(byte[] bytes) {
    String id = Checksums.sha256(ByteBuffer.wrap(bytes));
    blobs.put(id, bytes);
    return id;
  }

  /** Stores a dataset of six 4x4 pictures in three splits. */
  DatasetView storeDataset(String name) {
    DatasetManifest manifest =
        DatasetManifest.ofPictures(
            List.of(4, 4),
            List.of("cat", "dog", "emu"),
            false,
            split(0, 1, 2),
            split(1),
            split(2, 0));
    return storeDataset(name, manifest);
  }

  /** Stores the manifest without its chunks. */
  DatasetView storeDataset(String name, DatasetManifest manifest) {
    return describe(put(Json.bytes(manifest)), name);
  }

  private DatasetSplit split(int... labels) {
    ByteBuffer chunk = ByteBuffer.allocate(labels.length * 18);
    for (int label : labels) {
      chunk.putShort((short) label).put(new byte[16]);
    }
    return new DatasetSplit(labels.length, List.of(put(chunk.array())));
  }

  private DatasetView describe(String id, String name) {
    DatasetView view =
        SampleRecords.datasetView(
            id,
            name,
            "upload",
            false,
            Instant.EPOCH,
            List.of(4, 4),
            3,
            List.of("cat", "dog", "emu"),
            3,
            1,
            2,
            3,
            108,
            90,
            1,
            List.of(),
            null,
            null);
    datasets.put(id, view);
    return view;
  }

  @Override
  public void copyBlob(String id, OutputStream out) throws IOException {
    out.write(Objects.requireNonNull(blobs.get(id), id));
  }

  @Override
  public void awaitHistory(Collection<String> runIds) {
    metrics.addAll(pendingMetrics);
    pendingMetrics.clear();
  }

  @Override
  public void forEachMetric(Run run, Consumer<Metric> action) {
    metrics.stream().filter(metric -> metric.runId().equals(run.id())).forEach(action);
  }

  @Override
  public List<LogLine> lastLogLines(Run run) {
    return lines.stream().filter(line -> run.id().equals(line.runId())).toList();
  }

  @Override
  public DatasetView dataset(String ref) {
    return datasets.values().stream()
        .filter(view -> view.id().equals(ref) || view.name().equals(ref))
        .findFirst()
        .orElseThrow(() -> new TrainyardException(ErrorCode.DATASET_NOT_FOUND, "None: " + ref));
  }

  @Override
  public DatasetManifest manifest(String datasetId) {
    try {
      return Json.read(Objects.requireNonNull(blobs.get(datasetId)), DatasetManifest.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public StoreAnswer importDataset(ImportableDataset dataset) {
    boolean present = datasets.containsKey(dataset.id());
    if (!present) {
      try {
        put(Json.bytes(dataset.manifest()));
        for (DatasetSplit split :
            List.of(
                dataset.manifest().training(),
                dataset.manifest().validation(),
                dataset.manifest().test())) {
          for (String chunk : split.chunks()) {
            put(dataset.chunks().apply(chunk));
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      describe(dataset.id(), dataset.name());
    }
    return new StoreAnswer(
        present ? "present" : "stored",
        dataset.id(),
        dataset.name(),
        "",
        false,
        6,
        3,
        108,
        90,
        1,
        0,
        null,
        null);
  }

  @Override
  public void put(BlobKind kind, ByteBuffer bytes, String runId) {
    byte[] copy = new byte[bytes.remaining()];
    bytes.get(copy);
    put(copy);
  }

  @Override
  public List<WeightsFile> storedWeights(Encoder encoder) {
    return blobs.containsKey(WEIGHTS.sha256()) ? List.of(WEIGHTS) : List.of();
  }

  @Override
  public List<WeightsFile> missingWeights(Encoder encoder) {
    return blobs.containsKey(WEIGHTS.sha256()) ? List.of() : List.of(WEIGHTS);
  }

  @Override
  public void putWeights(WeightsFile file, BlobContent content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    content.writeTo(bytes);
    put(bytes.toByteArray());
  }

  @Override
  public void appendMetrics(List<Metric> more) {
    metrics.addAll(more);
  }

  @Override
  public void appendLogs(List<LogLine> more) {
    lines.addAll(more);
  }

  @Override
  public MediaTable media() {
    return media;
  }

  @Override
  public void removeHistory(String runId) {
    metrics.removeIf(metric -> metric.runId().equals(runId));
    lines.removeIf(line -> runId.equals(line.runId()));
  }
}
