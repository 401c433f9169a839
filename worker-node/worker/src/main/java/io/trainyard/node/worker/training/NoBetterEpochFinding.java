package io.trainyard.node.worker.training;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds a finding to the result of a continued run in which no epoch beat the network that it
 * started from.
 */
final class NoBetterEpochFinding {
  private NoBetterEpochFinding() {}

  /**
   * @param start null unless the run continues another one
   * @param newestEpoch the last epoch that has changed the model
   */
  static Assessment mark(Assessment assessment, @Nullable Checkpoint start, int newestEpoch) {
    if (start == null || newestEpoch >= firstNewEpoch(start)) {
      return assessment;
    }
    Stream<Finding> others =
        assessment.findings().stream()
            .filter(other -> !other.remedy().action().equals(Remedy.CONTINUE));
    return assessment.withFindings(
        Stream.concat(Stream.of(FindingCode.NO_BETTER_EPOCH.with(Remedy.none())), others)
            .limit(Finding.MAX_PER_RUN)
            .toList());
  }

  /**
   * A checkpoint without a validation score lies within an epoch, which the continued run
   * completes.
   */
  private static int firstNewEpoch(Checkpoint start) {
    return start.validationScore() == null ? start.epoch() : start.epoch() + 1;
  }
}
