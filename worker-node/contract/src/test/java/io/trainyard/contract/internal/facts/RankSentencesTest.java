package io.trainyard.contract.internal.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.script.RankMetrics;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.ScriptJob;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RankSentencesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 | lab | 1.8 | 2 computers work through the data about 1.8 times as fast as one.",
        "0 | lab | 1.02 | 2 computers work through the data about 1.0 times as fast as one. One computer alone would be as fast.",
        "2 | desk | 0.15 | 4 GPUs work through the data about 0.15 times as fast as one. One GPU alone would be faster.",
        "0 | desk | 0.9 | All ranks share one computer, so they are no faster than one process."
      })
  void theGainIsThatOfTheComputersOrOfTheGpus(int gpus, String second, double gain, String said) {
    RankOptions ranks = RankOptions.of(2, gpus, 0, false);
    var words =
        new RankSentences(
            Sentences.PLAIN,
            new ScriptJob("0".repeat(64), null, gpus, null, null, null, ranks),
            List.of(new RankPlace("a", "desk"), new RankPlace("b", second)));

    assertThat(words.verdict(Map.of(RankMetrics.SPEED_UP, gain, RankMetrics.LINK, 0.1)::get))
        .contains(said + " The exchange takes 10 % of the time.");
  }

  @ParameterizedTest
  @CsvSource({
    "auto/ranks/link, 0.22, 22 %",
    "auto/rank3/memory, 512, 512 MB",
    "auto/ranks/speed_up, 2.94, 2.9 x",
    "auto/ranks/other, 0.22, 0.22",
    "memory, 0.22, 0.22"
  })
  void onlyTheMetricsOfRanksHaveUnits(String name, double value, String shown) {
    assertThat(ScriptFacts.value(name, value, Sentences.PLAIN)).startsWith(shown);
  }
}
