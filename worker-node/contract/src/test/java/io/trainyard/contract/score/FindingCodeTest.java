package io.trainyard.contract.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.network.RunNetwork;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FindingCodeTest {
  @Test
  void onlyTheFirstFindingOffersARemedyButStoredFindingsStayWhole() {
    Remedy lower = Remedy.cloneWith(Map.of("learningRate", 0.001));
    Remedy longer = Remedy.moreEpochs(5);
    List<Finding> stored =
        Stream.of(lower, longer, lower).map(it -> new Finding("ANY", List.of(), "", it)).toList();

    assertThat(new RunNetwork("run", List.of(), List.of(), List.of(), stored).findings())
        .isEqualTo(stored);
    assertThat(Finding.withDistinctRemedies(stored))
        .extracting(Finding::remedy)
        .containsExactly(lower, longer, Remedy.none());
  }

  @Test
  void errorsOfAnySizeKeepTheirDigits() {
    assertThat(FindingCode.OVERFITTING_NUMBERS.with(Remedy.addData(), 0.00042, 12_000.0).text())
        .contains("error is 0.00042 on the training items, but 12,000 on held-out items");
  }
}
