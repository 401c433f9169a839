package io.trainyard.node.transfer;

import static io.trainyard.contract.error.ErrorCode.ILLEGAL_TRANSITION;
import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;
import static io.trainyard.contract.error.ErrorCode.RUN_NOT_FOUND;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.EndedRun;
import io.trainyard.contract.run.Origin;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.node.lookup.ModelResolver;
import io.trainyard.node.lookup.RunResolver;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.RunViews;
import io.trainyard.node.service.ExportRequest;
import io.trainyard.store.table.MediaTable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Exports finished runs with their models and encoders, and datasets. Holds one chunk or one page
 * of metrics in memory, whatever the size. Blocking; safe for use by any thread.
 */
public record Exporter(
    Supplier<RunRegistry> registry, ExportSource source, Cluster cluster, Clock clock) {

  public interface ExportSource {
    /** Waits until the history of these runs is complete; throws if that takes too long. */
    void awaitHistory(Collection<String> runIds);

    void copyBlob(String id, OutputStream out) throws IOException;

    /** Returns the files of an encoder that the cluster has. */
    List<WeightsFile> storedWeights(Encoder encoder);

    /** Passes on the metrics that count, in order. */
    void forEachMetric(Run run, Consumer<Metric> action);

    /** Returns the last log lines, the oldest first. */
    List<LogLine> lastLogLines(Run run);

    MediaTable media();

    DatasetView dataset(String ref);

    DatasetManifest manifest(String datasetId);
  }

  /** The exporting cluster: the id of its journal and the version of its program. */
  public record Cluster(String id, String version) {}

  /** Writes an export and keeps the stream open. Writes nothing for an invalid request. */
  public void write(ExportRequest request, OutputStream out) throws IOException {
    RunRegistry current = registry.get();
    Map<String, Run> runs = runs(request, current);
    Map<String, DatasetView> datasets = datasets(request, runs.values());
    if (runs.isEmpty() && datasets.isEmpty()) {
      throw new TrainyardException(
          INVALID_REQUEST, "Say what to export: one or more of run, model and dataset.");
    }
    if (!runs.isEmpty()) {
      source.awaitHistory(runs.keySet());
    }
    Instant at = clock.instant();
    ExportWriter writer = new ExportWriter(out);
    DatasetExport export = new DatasetExport(source, writer, request.withIds());
    List<String> ids = new ArrayList<>();
    Set<String> omitted = new LinkedHashSet<>();
    for (DatasetView dataset : datasets.values()) {
      ids.add(export.add(dataset));
      omitted.addAll(export.omittedColumns(source.manifest(dataset.id())));
    }
    for (Run run : runs.values()) {
      EndedRun ended =
          new EndedRun(
              RunViews.of(run.asTrained(), null, null),
              origin(run, at),
              run.submission().requestHash(),
              current.labelsOf(run.id()),
              blobOf(run),
              run.annotations().threshold());
      add(writer, run, ended);
    }
    writer.finish(
        new ExportIndex(
            ExportIndex.FORMAT,
            cluster.version(),
            cluster.id(),
            at,
            List.copyOf(runs.keySet()),
            ids,
            writer.entries(),
            List.copyOf(omitted)));
  }

  private static Map<String, Run> runs(ExportRequest request, RunRegistry registry) {
    Map<String, Run> runs = new LinkedHashMap<>();
    for (String reference : request.runs()) {
      Run run =
          RunResolver.ofAllRuns(registry).find(reference).orElseThrow(() -> unknown(reference));
      String id = run.id();
      if (!run.hasEnded()) {
        throw new TrainyardException(
                Problem.of(
                    ILLEGAL_TRANSITION,
                    "Run "
                        + id
                        + " is "
                        + run.state()
                        + "; only a run that has ended can be exported.",
                    null,
                    id),
                null)
            .withReason(ReasonCode.RUN_NOT_ENDED);
      }
      runs.put(id, run);
    }
    for (String model : request.models()) {
      Run run = ModelResolver.ofAllRuns(registry).runWithModel(model);
      runs.put(run.id(), run);
    }
    return runs;
  }

  private static TrainyardException unknown(String runId) {
    return new TrainyardException(RUN_NOT_FOUND, "There is no run " + Words.printable(runId) + ".");
  }

  private Map<String, DatasetView> datasets(ExportRequest request, Collection<Run> runs) {
    List<String> wanted = new ArrayList<>(request.datasets());
    if (request.withDatasets()) {
      runs.stream().map(Run::datasetId).filter(Objects::nonNull).forEach(wanted::add);
    }
    Map<String, DatasetView> datasets = new LinkedHashMap<>();
    for (String ref : wanted) {
      DatasetView view = source.dataset(ref);
      datasets.put(view.id(), view);
    }
    return datasets;
  }

  /** An imported run keeps its first origin. */
  private Origin origin(Run run, Instant current) {
    Origin before = run.submission().origin();
    return before == null ? new Origin(cluster.id(), run.id(), current) : before;
  }

  private static @Nullable String blobOf(Run run) {
    if (run.phase() instanceof RunPhase.Succeeded succeeded) {
      return run.modelRemoved() ? null : succeeded.result().modelId();
    }
    return run.checkpoints().newest().map(Checkpoint::blobId).orElse(null);
  }

  private void add(ExportWriter writer, Run run, EndedRun ended) throws IOException {
    String blob = ended.blobId();
    if (blob != null) {
      writer.addUncompressed(ExportIndex.blob(blob), out -> source.copyBlob(blob, out));
      addWeights(writer, run);
    }
    for (ScriptFile file : run.files()) {
      writer.addUncompressed(ExportIndex.blob(file.id()), out -> source.copyBlob(file.id(), out));
    }
    writer.add(ExportIndex.run(run.id()), out -> out.write(Json.bytes(ended)));
    writer.add(
        ExportIndex.metrics(run.id()),
        out -> source.forEachMetric(run, point -> writeLine(point, out)));
    writer.add(
        ExportIndex.logs(run.id()),
        out -> source.lastLogLines(run).forEach(line -> writeLine(line, out)));
    if (run.isScript()) {
      writer.add(
          ExportIndex.media(run.id()),
          out ->
              source.media().forEachPage(run.id(), page -> page.forEach(it -> writeLine(it, out))));
    }
  }

  /** With the weights, the model can predict in a cluster without internet access. */
  private void addWeights(ExportWriter writer, Run run) throws IOException {
    for (WeightsFile file : run.spec().encoder().map(source::storedWeights).orElse(List.of())) {
      writer.addUncompressed(
          ExportIndex.blob(file.sha256()), out -> source.copyBlob(file.sha256(), out));
    }
  }

  private static void writeLine(Object value, OutputStream out) {
    try {
      out.write(Json.compact(value));
      out.write('\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
