package io.trainyard.desktop.page.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.supervise.LocalClusterPhase;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalClusterButtonsTest {
  @ParameterizedTest
  @CsvSource({
    "embedded, All trainings pause.",
    "default, All trainings pause.",
    "joined, All trainings continue on the other computers."
  })
  void saysWhatAStopDoesToTheRuns(String topology, String sentence) {
    LocalClusterStatus status =
        new LocalClusterStatus(
            LocalClusterPhase.READY,
            topology,
            1,
            1,
            1,
            List.of(),
            Map.of(),
            null,
            null,
            List.of(),
            null,
            null);

    assertThat(LocalClusterButtons.stopWarning(new Translations(Language.ENGLISH), status))
        .contains(sentence, "Scripts that this computer runs for the queue end");
  }
}
