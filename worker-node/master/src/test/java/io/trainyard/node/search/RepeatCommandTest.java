package io.trainyard.node.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunFieldLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepeatCommandTest {
  private static final String ID = "5d1c9a72".repeat(8);

  @ParameterizedTest
  @CsvSource({"cars, cars@1", "cars@2, cars@2", "me@home, me@home@1", "5d1c, 5d1c", "mnist, mnist"})
  void namesTheVersionOfTheTrial(String recorded, String named) {
    assertThat(RepeatCommand.sameVersion(recorded, ID)).isEqualTo(named);
  }

  @Test
  void aNameWithoutRoomForTheNumberGivesWayToTheId() {
    assertThat(RepeatCommand.sameVersion("x".repeat(RunFieldLimits.MAX_NAME_LENGTH), ID))
        .isEqualTo(ID);
  }
}
