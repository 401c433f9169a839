package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.client.http.Multipart;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.contract.transfer.ImportAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Exports and imports data. Blocking; thread-safe; failures are TrainyardExceptions. */
public final class TransfersClient {
  private static final Duration FIRST_BYTES = Duration.ofMinutes(5);
  private static final Duration IMPORTING = Duration.ofHours(6);

  private final Calls calls;

  TransfersClient(Calls calls) {
    this.calls = calls;
  }

  /**
   * Downloads an export and returns its index. Replaces the target only if the export is complete.
   */
  public ExportIndex export(Export what, Path target, TransferProgress progress) {
    Call call =
        Call.of(Route.EXPORT)
            .query("run", what.runs())
            .query("model", what.models())
            .query("dataset", what.datasets())
            .query("withDatasets", what.withDatasets() ? "true" : null)
            .query("withIds", what.withIds() ? "true" : null)
            .within(FIRST_BYTES);
    AtomicReference<@Nullable ExportIndex> index = new AtomicReference<>();
    new FileDownload(calls, call, (file, hash) -> index.set(index(file)), progress).saveTo(target);
    return Objects.requireNonNull(index.get());
  }

  /** The index is the last entry, so its presence shows that the export is complete. */
  private static ExportIndex index(Path file) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      ZipEntry entry = zip.getEntry(ExportIndex.NAME);
      if (entry == null) {
        throw new IOException("the export is incomplete");
      }
      try (InputStream in = zip.getInputStream(entry)) {
        return Json.read(in.readAllBytes(), ExportIndex.class);
      }
    }
  }

  /** Imports an export file. Repeating the request has no further effect. */
  public ImportAnswer take(Path file, TransferProgress progress) {

    Multipart form = new Multipart().file("export", file);
    Call call = Call.of(Route.IMPORT).form(form, progress).within(IMPORTING);
    return calls.json(call.asRepeatable(), ImportAnswer.class);
  }
}
