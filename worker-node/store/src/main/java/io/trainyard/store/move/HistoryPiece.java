package io.trainyard.store.move;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.store.Stores;
import io.trainyard.store.table.MetricPosition;
import io.trainyard.store.table.RunHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** All metrics and log lines of one run, also those that do not count, its sample and media. */
record HistoryPiece(String runId) implements Piece {
  private static final int BATCH = 500;

  @Override
  public String name() {
    return "the history of run " + runId;
  }

  @Override
  public long weight() {
    return 200_000;
  }

  @Override
  public void copy(Stores from, Stores to) {
    RunHistory source = from.history();
    RunHistory target = to.history();
    inBatches(action -> forEachMetric(source, action), target::appendMetrics);
    inBatches(action -> source.forEachLine(runId, action), target::appendLogs);
    source.media().forEachPage(runId, page -> target.media().append(runId, page));
    source.sample(runId).ifPresent(sample -> target.storeSample(runId, sample));
  }

  private static <T> void inBatches(
      Consumer<Consumer<T>> source, Function<List<T>, CompletableFuture<Void>> target) {
    List<T> batch = new ArrayList<>();
    source.accept(value -> {
      batch.add(value);
      if (batch.size() == BATCH) {
        target.apply(batch).join();
        batch.clear();
      }
    });
    target.apply(batch).join();
  }

  @Override
  public void addTo(Fingerprint fingerprint, Stores stores) {
    RunHistory history = stores.history();
    forEachMetric(history, metric -> fingerprint.add(Json.text(metric)));
    history.forEachLine(runId, line -> fingerprint.add(Json.text(line)));
    history
        .media()
        .forEachPage(runId, page -> page.forEach(one -> fingerprint.add(Json.text(one))));
    history.sample(runId).ifPresent(sample -> fingerprint.add("sample", sample));
  }

  private void forEachMetric(RunHistory history, Consumer<Metric> action) {
    history.forEachMetric(runId, MetricPosition.START, Counting.EVERYTHING, action);
  }
}
