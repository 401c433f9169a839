package io.trainyard.node.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.system.converter.HeifFile;

/**
 * One executor for each kind of request, by duration, so that slow requests do not delay fast ones.
 *
 * @param histories metrics of runs, which take as long as the client reads, and lists of items
 * @param healthChecks checks of services that may be down, up to 5 s each
 * @param transfers transfers of whole datasets and models, which take minutes
 * @param predictions single large items, assessments and reports, one at a time
 * @param rows predictions with a small JSON body. Many can wait, so that none is refused while a
 *     model is loaded
 * @param batches predictions for many items
 * @param conversions predictions for a HEIC or AVIF file, which wait for another program
 * @param explanations heat maps, which take seconds with an encoder, filters and activations
 * @param scripts the reports of scripts, which wait for the log
 */
public record RequestExecutors(
    RequestExecutor shortCalls,
    RequestExecutor histories,
    RequestExecutor healthChecks,
    RequestExecutor transfers,
    RequestExecutor predictions,
    RequestExecutor rows,
    RequestExecutor batches,
    RequestExecutor conversions,
    RequestExecutor explanations,
    RequestExecutor scripts)
    implements AutoCloseable {

  /** The largest body that waits in the long queue. */
  public static final int MAX_ROWS_BYTES = 16_384;

  /** The executor for a prediction of one item. Even a small picture file can need much memory. */
  public RequestExecutor forItem(RouteRequest request) {
    return request.bytes().length <= MAX_ROWS_BYTES
            && request.mediaType().equals("application/json")
        ? rows
        : forLargeItem(request);
  }

  public RequestExecutor forLargeItem(RouteRequest request) {
    return HeifFile.matches(request.bytes()) ? conversions : predictions;
  }

  static RequestExecutors create(MeterRegistry registry) {
    return new RequestExecutors(
        new RequestExecutor("calls", 16, 256, registry),
        new RequestExecutor("histories", 4, 64, registry),
        new RequestExecutor("probes", 6, 64, registry),
        // A whole class may upload its datasets in the same minute.
        new RequestExecutor("transfers", 4, 64, registry),
        new RequestExecutor("predictions", 1, 16, registry),
        new RequestExecutor("rows", 8, 256, registry),
        new RequestExecutor("batches", 4, 8, registry),
        new RequestExecutor("conversions", 1, 16, registry),
        new RequestExecutor("explanations", 2, 16, registry),
        new RequestExecutor("scripts", 16, 256, registry));
  }

  @Override
  public void close() {
    shortCalls.close();
    histories.close();
    healthChecks.close();
    transfers.close();
    predictions.close();
    rows.close();
    batches.close();
    conversions.close();
    explanations.close();
    scripts.close();
  }
}
