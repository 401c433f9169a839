package io.trainyard.cli.dataset;

import io.trainyard.cli.await.FutureWait;
import io.trainyard.client.DatasetsClient;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Stores a dataset and reports the progress of the master. For one thread. */
public final class DatasetStoreCall {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final DatasetsClient datasets;
  private final Consumer<String> progress;
  private final Duration pollInterval;

  /**
   * @param progress receives each new progress message on the thread of the caller
   */
  public DatasetStoreCall(DatasetsClient datasets, Consumer<String> progress) {
    this(datasets, progress, POLL_INTERVAL);
  }

  DatasetStoreCall(DatasetsClient datasets, Consumer<String> progress, Duration pollInterval) {
    this.datasets = datasets;
    this.progress = progress;
    this.pollInterval = pollInterval;
  }

  /** Stores MNIST; fails with MNIST_UNAVAILABLE if the master cannot get it. */
  public StoreAnswer mnist() throws InterruptedException {
    return follow(DatasetsClient::storeMnist);
  }

  public StoreAnswer syntheticDigits() throws InterruptedException {
    return follow(DatasetsClient::storeSyntheticDigits);
  }

  /** Stores an upload; {@code leaveOutFaults} as in {@link DatasetsClient#publish}. */
  StoreAnswer publish(String upload, boolean leaveOutFaults) throws InterruptedException {
    return follow(client -> client.publish(upload, leaveOutFaults));
  }

  private StoreAnswer follow(Function<DatasetsClient, StoreAnswer> call)
      throws InterruptedException {
    CompletableFuture<StoreAnswer> answer =
        CompletableFuture.supplyAsync(
            () -> call.apply(datasets), DaemonThreads.perTask("dataset-store"));
    String last = "";
    while (!FutureWait.completesWithin(answer, pollInterval)) {
      String now = currentStep().orElse(last);
      if (!now.equals(last)) {
        progress.accept(now);
        last = now;
      }
    }
    return answer.join();
  }

  private Optional<String> currentStep() {
    try {
      return datasets.list().storing().stream().findFirst().map(DatasetStoreCall::sentence);
    } catch (TrainyardException e) {
      // The store call itself reports failures.
      return Optional.empty();
    }
  }

  private static String sentence(Storing storing) {
    return storing.name() + ": " + storing.words();
  }
}
