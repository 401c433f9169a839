package io.trainyard.tools.bench;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.ModelsClient;
import io.trainyard.client.NewDataset;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.ItemsRequest;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures predictions with the default model of a generated table. It keeps the model for the next
 * time. For one thread.
 */
final class ServingBenchmark {
  private static final String NAME = "bench-serve";
  private static final int TRAINING_ROWS = 5000;
  private static final int CLIENTS = 8;

  private final BenchSession session;
  private final TrainyardClient client;
  private final int fileRows;
  private final Duration loadTime;

  ServingBenchmark(BenchSession session, boolean quick) {
    this.session = session;
    this.client = session.client();
    this.fileRows = quick ? 100_000 : 1_000_000;
    this.loadTime = Duration.ofSeconds(quick ? 3 : 10);
  }

  ServingReport run() throws IOException, InterruptedException {
    var _ = session.describeCluster();
    Optional<String> kept =
        client.models().list().models().stream()
            .filter(model -> NAME.equals(model.runName()))
            .map(ModelView::runId)
            .findFirst();
    String run = kept.isPresent() ? kept.get() : train();
    boolean fresh = kept.isPresent() && !client.cluster().metrics().contains("{model}/predict");
    NewToken token =
        client.tokens().create(new TokenRequest(NAME + " " + session.clock().instant(), null));
    try {
      ModelsClient models =
          new TrainyardClient(ClientConfig.of(List.of(client.master()), token.secret())).models();
      double before = masterSeconds();
      double first =
          seconds(() -> models.predict(run, ItemRequest.ofRow(new OrdersTable(0).row())));
      return new ServingReport(
          Machine.here(),
          run,
          new ServingReport.First(first, masterSeconds() - before, fresh),
          loads(models, run),
          file(models, run));
    } finally {
      client.tokens().revoke(token.token().id());
    }
  }

  private String train() throws IOException, InterruptedException {
    session.notice("Training the default model of a generated table ...");
    Path table = Files.createTempFile("trainyard-bench", ".csv");
    try {
      new OrdersTable(1).write(table, TRAINING_ROWS);
      client
          .datasets()
          .add(
              new NewDataset(
                  NAME, new NewDataset.Content.Table(table, Optional.empty()), UploadOptions.NONE),
              TransferProgress.NONE);
    } finally {
      PatientFiles.delete(table);
    }
    try (BenchRun run =
        session.submit(
            null, TaskRequest.ofDataset(NAME).withName(NAME).withTags(List.of("bench")))) {
      return run.awaitEnd().runId();
    }
  }

  private List<ServingReport.Load> loads(ModelsClient models, String run) {
    Consumer<OrdersTable> single = table -> models.predict(run, ItemRequest.ofRow(table.row()));
    Consumer<OrdersTable> listed =
        table -> models.predictions(run, ItemsRequest.ofRows(List.of(table.row())));
    var _ = load("warm-up", CLIENTS, single.andThen(listed));
    return List.of(
        load("predict", 1, single),
        load("predict", CLIENTS, single),
        load("predictions", 1, listed),
        load("predictions", CLIENTS, listed));
  }

  private ServingReport.Load load(String route, int clients, Consumer<OrdersTable> request) {
    session.notice("Sending single rows: " + route + ", " + clients + " at a time ...");
    ExecutorService threads = Executors.newFixedThreadPool(clients);
    double before = masterSeconds();
    long start = System.nanoTime();
    try {
      List<CompletableFuture<List<Double>>> sending =
          IntStream.range(0, clients)
              .mapToObj(i ->
                  CompletableFuture.supplyAsync(
                      () -> send(request, new OrdersTable(i), start), threads))
              .toList();
      SampleStatistics millis =
          new SampleStatistics(sending.stream().flatMap(times -> times.join().stream()).toList());
      return new ServingReport.Load(
          route,
          clients,
          millis.median(),
          millis.percentile(0.99),
          millis.count() / secondsSince(start),
          1000 * (masterSeconds() - before) / millis.count());
    } catch (CompletionException e) {
      throw e.getCause() instanceof TrainyardException refused ? refused : e;
    } finally {
      threads.shutdownNow();
    }
  }

  private List<Double> send(Consumer<OrdersTable> request, OrdersTable table, long start) {
    List<Double> millis = new ArrayList<>();
    do {
      millis.add(1000 * seconds(() -> request.accept(table)));
    } while (secondsSince(start) < loadTime.toSeconds());
    return millis;
  }

  private ServingReport.File file(ModelsClient models, String run) throws IOException {
    session.notice("Predicting a file ...");
    Path table = Files.createTempFile("trainyard-bench", ".csv");
    Path answers = table.resolveSibling("answers-" + table.getFileName());
    try {
      new OrdersTable(2).write(table, fileRows);
      double before = masterSeconds();
      double heap = heapMegabytes();
      double seconds =
          seconds(
              () -> models.withRemarks().predictTable(run, table, answers, TransferProgress.NONE));
      return new ServingReport.File(
          fileRows, seconds, masterSeconds() - before, heap, heapMegabytes());
    } finally {
      PatientFiles.delete(table);
      PatientFiles.delete(answers);
    }
  }

  private double masterSeconds() {
    return metrics().sum("process_cpu_time_ns_total") / 1e9;
  }

  private double heapMegabytes() {
    return metrics().sum("jvm_memory_committed_bytes", "area=\"heap\"") / 1e6;
  }

  private PrometheusMetrics metrics() {
    return new PrometheusMetrics(client.cluster().metrics());
  }

  private double seconds(Runnable work) {
    long start = System.nanoTime();
    work.run();
    return secondsSince(start);
  }

  private double secondsSince(long start) {
    return (System.nanoTime() - start) / 1e9;
  }
}
