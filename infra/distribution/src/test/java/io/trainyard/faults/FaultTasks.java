package io.trainyard.faults;

import io.trainyard.contract.run.TaskRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The MLPs that train on the datasets of a {@link FaultTestCluster}. */
final class FaultTasks {
  static final String FEW_DIGITS = "few-digits";

  private static final Map<String, Object> SMALL = Map.of("units", List.of(64));

  private FaultTasks() {}

  /**
   * The default network, which writes megabytes, for longer than any test.
   *
   * @param workers null leaves their number open, as users do
   */
  static TaskRequest large(@Nullable Integer workers) {
    return of(SmallDigitsDataset.NAME, 900, workers, Map.of());
  }

  /** Its checkpoints are cheaper, and therefore follow each other sooner. */
  static TaskRequest small(int epochs, @Nullable Integer workers) {
    return of(SmallDigitsDataset.NAME, epochs, workers, SMALL);
  }

  /** It trains until the test cancels it or calls {@link FaultTestCluster#finishAfterEpoch}. */
  static TaskRequest endless() {
    return small(10_000, null);
  }

  /** One short epoch, for tests with many runs. */
  static TaskRequest brief() {
    return of(FEW_DIGITS, 1, null, SMALL);
  }

  /** After it, a worker has the threads and the memory that training takes. */
  static TaskRequest warmUp() {
    return of(FEW_DIGITS, 5, null, Map.of());
  }

  private static TaskRequest of(
      String dataset, int epochs, @Nullable Integer workers, Map<String, Object> settings) {
    return new TaskRequest(dataset, epochs, 32, 0.001, 7L, workers, null, null, null, settings);
  }
}
