package io.trainyard.desktop.page.training;

import static io.trainyard.contract.error.ReasonCode.ENCODING_SECONDS;
import static io.trainyard.contract.error.ReasonCode.MIRRORS;
import static io.trainyard.contract.error.ReasonCode.MORE_TIME;
import static io.trainyard.contract.error.ReasonCode.SEES_TILES;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.run.ModelChoice;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangedSettingsTest {
  private static final ModelChoice RECOMMENDED =
      ModelChoice.of(
          List.of(
              CodedReason.of(SEES_TILES, 2, 448),
              CodedReason.of(ENCODING_SECONDS, 100, 40),
              CodedReason.of(MORE_TIME, 12),
              CodedReason.of(MIRRORS)));

  @Test
  void keepsTheExplanationOfUnchangedSettings() {
    assertThat(new ChangedSettings(Set.of(), false).stillValid(RECOMMENDED)).contains(RECOMMENDED);
  }

  @ParameterizedTest
  @CsvSource({
    "dropout,    SEES_TILES ENCODING_SECONDS MIRRORS",
    "resolution, MIRRORS",
    "time,       MIRRORS",
    "mirror,     SEES_TILES ENCODING_SECONDS"
  })
  void dropsTheSentencesThatASettingOutdates(String setting, String kept) {
    ModelChoice shown =
        new ChangedSettings(Set.of(setting), true).stillValid(RECOMMENDED).orElseThrow();

    assertThat(shown.codedReasons()).map(CodedReason::code).containsExactly(kept.split(" "));
  }

  @Test
  void dropsTheExplanationForOtherLayers() {
    assertThat(new ChangedSettings(Set.of("layers"), true).stillValid(RECOMMENDED)).isEmpty();
  }
}
