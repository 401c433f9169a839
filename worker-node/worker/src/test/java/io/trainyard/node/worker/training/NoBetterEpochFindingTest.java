package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.Remedy;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoBetterEpochFindingTest {
  /** Without an accuracy, the earlier run has ended within epoch 8. */
  @ParameterizedTest
  @CsvSource({
    "0.9, 6, NO_BETTER_EPOCH",
    "0.9, 8, NO_BETTER_EPOCH",
    "0.9, 9, TOO_FEW_EPOCHS",
    ", 7, NO_BETTER_EPOCH",
    ", 8, TOO_FEW_EPOCHS"
  })
  void replacesTheAdviceToContinueUnlessANewEpochChangedTheModel(
      @Nullable Double accuracy, int newestEpoch, String code) {
    Checkpoint start = new Checkpoint("blob", 1, 8, 80, accuracy, null, null);
    Finding advice = FindingCode.TOO_FEW_EPOCHS.with(Remedy.moreEpochs(10), 11, 2, 5);
    Assessment found =
        Assessment.withoutVerdict(
            null,
            List.of(advice),
            List.of(),
            null,
            List.of(),
            List.of(),
            ItemPage.EMPTY,
            ItemPage.EMPTY,
            List.of());

    assertThat(NoBetterEpochFinding.mark(found, start, newestEpoch).findings())
        .extracting(Finding::code)
        .containsExactly(code);
  }
}
