package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.telemetry.SeriesPage;
import io.trainyard.contract.telemetry.SeriesQuery;
import java.nio.file.Path;
import java.time.Duration;

/** Reads one metric of several runs. Blocking; thread-safe; failures are TrainyardExceptions. */
public final class SeriesClient {
  /** The master may first have to index runs that were imported or are from an older version. */
  private static final Duration INDEXING = Duration.ofMinutes(5);

  private final Calls calls;

  SeriesClient(Calls calls) {
    this.calls = calls;
  }

  public SeriesPage read(SeriesQuery query) {
    return calls.json(call(query).query("packed", true), SeriesPage.class);
  }

  /** Saves every value in the range. The target is created or replaced only if all arrive. */
  public void saveCsv(SeriesQuery query, Path target) {
    Call call = call(query).header("Accept", "text/csv");
    new FileDownload(calls, call, (_, _) -> {}, (_, _) -> {}).saveTo(target);
  }

  private static Call call(SeriesQuery query) {
    return Call.of(Route.SERIES)
        .query("run", query.runIds())
        .query("name", query.name())
        .query("x", query.x())
        .query("from", query.from())
        .query("to", query.to())
        .query("points", query.points())
        .within(INDEXING);
  }
}
