package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.data.item.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnsuitableWorkerExceptionTest {
  @Test
  void aRunThatDoesNotFitEndsWithBothSizes(@TempDir Path folder) throws IOException {
    TemporaryFolder disk = new TemporaryFolder(folder, 1_000_000);
    UnsuitableWorkerException.checkDisk(disk, 1000, "worker-1", true);
    assertThatThrownBy(() ->
            UnsuitableWorkerException.checkDisk(disk, 9_000_000_000_000_000L, "worker-1", true))
        .hasMessageContaining("needs 9,000,000,001 MB of free disk on worker-1, but " + folder)
        .matches(FailureClassifier::isPermanent);
  }

  @Test
  void withoutTheFastPathOnlyARunWithoutACheckpointEnds() {
    UnsuitableWorkerException.checkFastPath(true, "worker-1", true);
    assertThatThrownBy(() -> UnsuitableWorkerException.checkFastPath(false, "worker-1", true))
        .hasMessageContaining("worker-1 lacks")
        .matches(FailureClassifier::isPermanent);
    assertThatThrownBy(() -> UnsuitableWorkerException.checkFastPath(false, "worker-1", false))
        .matches(failure -> !FailureClassifier.isPermanent(failure));
  }
}
