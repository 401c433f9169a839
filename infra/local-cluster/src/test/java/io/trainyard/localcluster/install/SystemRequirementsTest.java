package io.trainyard.localcluster.install;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import org.junit.jupiter.api.Test;

class SystemRequirementsTest {
  @Test
  void windowsRefusesALocalClusterAndNamesTheOtherWays() {
    assertThatThrownBy(() -> SystemRequirements.check(Topology.standard(), "Windows 11"))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContainingAll(
            "Linux, macOS or WSL 2",
            "trainyard up --share",
            "trainyard up --compose",
            "trainyard join");
  }

  @Test
  void windowsRunsTheWorkersOfAJoinedComputer() {
    assertThatCode(() -> SystemRequirements.check(Topology.embedded(), "Windows 11"))
        .doesNotThrowAnyException();
    assertThatCode(() -> SystemRequirements.check(Topology.joined(2), "Windows 11"))
        .doesNotThrowAnyException();
  }
}
