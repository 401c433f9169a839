package io.trainyard.node.transfer;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.run.EndedRun;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.contract.transfer.ImportAnswer;
import io.trainyard.contract.transfer.ImportAnswer.ImportedDataset;
import io.trainyard.contract.transfer.ImportAnswer.ImportedRun;
import io.trainyard.data.item.ChunkSize;
import io.trainyard.node.dataset.ImportableDataset;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.script.MediaFilter;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.table.StoredMedia;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Imports exports. Reads and checks the whole file before it stores anything; then each dataset and
 * each run appears at once and complete. Skips what exists already, so a repeated import completes
 * an interrupted one. Blocking; safe for use by any thread.
 */
public record Importer(Journal journal, ImportDestination destination) {
  private static final int MAX_MANIFEST_BYTES = 16 << 20;

  /** A node cuts log lines at 16,384 characters, each of which may take six in JSON. */
  private static final int MAX_LINE_BYTES = 1 << 17;

  public ImportAnswer importFile(Path path) throws IOException {
    long start = System.nanoTime();
    try (ExportReader export = ExportReader.open(path)) {
      Path scratch = Objects.requireNonNull(path.toAbsolutePath().getParent());
      RunImportValidator validator = new RunImportValidator(export, scratch);
      List<ImportableDataset> datasets = new ArrayList<>();
      for (String id : export.index().datasets()) {
        datasets.add(readDataset(export, id));
      }
      // A version gets the name of its dataset only if the previous or next version is stored.
      datasets.sort(Comparator.comparingInt(ImportableDataset::versionNumber));
      List<CheckedRun> runs = new ArrayList<>();
      Set<Encoder> encoders = EnumSet.noneOf(Encoder.class);
      for (String id : export.index().runs()) {
        RunView view = validator.validate(id).view();
        runs.add(new CheckedRun(id, view.submittedAt()));
        view.work().encoder().ifPresent(encoders::add);
        checkHistory(export, id);
      }
      importWeights(export, encoders);
      List<ImportedDataset> stored = datasets.stream().map(this::importDataset).toList();
      RunImporter runImporter = new RunImporter(journal, destination, export, validator);
      List<ImportedRun> imported = new ArrayList<>();
      // Imports parents first, as their children refer to them by their new ids.
      runs.sort(Comparator.comparing(CheckedRun::submittedAt));
      for (CheckedRun run : runs) {
        imported.add(
            importRun(runImporter, export.readJson(ExportIndex.run(run.id()), EndedRun.class)));
      }
      return answer(export.index(), imported, stored, start);
    }
  }

  private void importWeights(ExportReader export, Set<Encoder> encoders) throws IOException {
    List<WeightsFile> checked = new ArrayList<>();
    for (Encoder encoder : encoders) {
      for (WeightsFile file : destination.missingWeights(encoder)) {
        if (export.hasIntact(file)) {
          checked.add(file);
        }
      }
    }
    for (WeightsFile file : checked) {
      destination.putWeights(file, out -> export.copyBlob(file.sha256(), out));
    }
  }

  /**
   * Imports one run at a time, from its first write until its event in the journal. Otherwise a
   * failing import could delete what another import of the same file is storing.
   */
  private synchronized ImportedRun importRun(RunImporter runImporter, EndedRun run)
      throws IOException {
    return runImporter.importRun(run);
  }

  /** A checked run. The rest is read again later, as it may not fit in memory. */
  private record CheckedRun(String id, Instant submittedAt) {}

  private static ImportableDataset readDataset(ExportReader export, String id) throws IOException {
    DatasetView view = export.readJson(ExportIndex.dataset(id), DatasetView.class);
    if (!view.id().equals(id)) {
      throw new InvalidExportException("has a dataset with the id of another one");
    }
    return ImportableDataset.verify(
        view,
        export.readBlob(id, MAX_MANIFEST_BYTES),
        chunk -> export.readBlob(chunk, ChunkSize.MAX_BYTES));
  }

  /** Reads the history before anything is stored, as the end of the file may be damaged. */
  private static void checkHistory(ExportReader export, String run) throws IOException {
    forEachValue(export, ExportIndex.metrics(run), Metric.class, ExportReader::requireComplete);
    forEachValue(export, ExportIndex.logs(run), LogLine.class, ExportReader::requireComplete);
    if (export.has(ExportIndex.media(run))) {
      MediaFilter limits = new MediaFilter(List.of());
      forEachValue(export, ExportIndex.media(run), StoredMedia.class, it -> check(it, limits));
    }
  }

  private static void check(StoredMedia media, MediaFilter limits) {
    var _ =
        limits.admit(
            ExportReader.requireComplete(media),
            _ -> {
              throw new InvalidExportException(
                  "has a picture, text or histogram beyond the limits");
            });
  }

  static <T> void forEachValue(
      ExportReader export, String entry, Class<T> type, IOConsumer<T> action) throws IOException {
    var _ =
        export.read(
            entry,
            in -> {
              var values = Json.values(in, type);
              long end = 0;
              while (values.hasNextValue()) {
                T value = values.nextValue();
                long start = end;
                end = values.getCurrentLocation().getByteOffset();
                if (end - start
                    > (isOfScript(value) ? RecordLog.MAX_RECORD_BYTES : MAX_LINE_BYTES)) {
                  throw new InvalidExportException("has a line that is too long in " + entry);
                }
                action.accept(value);
              }
              return end;
            });
  }

  static boolean isOfScript(@Nullable Object value) {
    return value instanceof StoredMedia
        || (value instanceof Metric.Iteration point && point.script() != null);
  }

  private ImportedDataset importDataset(ImportableDataset dataset) {
    StoreAnswer stored = destination.importDataset(dataset);
    boolean present = stored.status().equals(ImportAnswer.PRESENT);
    return new ImportedDataset(
        present ? ImportAnswer.PRESENT : ImportAnswer.IMPORTED, stored.id(), stored.name());
  }

  private static ImportAnswer answer(
      ExportIndex index, List<ImportedRun> runs, List<ImportedDataset> datasets, long start) {
    boolean anyNew =
        Stream.concat(
                runs.stream().map(ImportedRun::status),
                datasets.stream().map(ImportedDataset::status))
            .anyMatch(ImportAnswer.IMPORTED::equals);
    return new ImportAnswer(
        anyNew ? ImportAnswer.IMPORTED : ImportAnswer.PRESENT,
        index.cluster(),
        runs,
        datasets,
        (System.nanoTime() - start) / 1e9);
  }
}
