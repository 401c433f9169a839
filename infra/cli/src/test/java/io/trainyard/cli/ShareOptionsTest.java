package io.trainyard.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShareOptionsTest {
  @TempDir Path home;

  @Test
  void warnsAndAsksBeforeAnythingStarts() {
    CommandSession session = new CommandSession(home, true, "n\n");

    assertThat(session.run("up", "--share", "--computers", "12")).isEqualTo(2);

    assertThat(session.out().replaceAll("\\s+", " "))
        .containsSubsequence(
            "change and delete everything",
            "For 24 hours, anyone who sees",
            "for 12 computers? [y/N]");
    assertThat(home).isDirectoryNotContaining("glob:**/box-*");
  }

  @Test
  void keepsTheWarningOutOfJson() {
    CommandSession session = new CommandSession(home, true, "y\n");

    assertThat(session.run("up", "--share", "--computers", "12", "--json")).isEqualTo(2);

    assertThat(session.out()).doesNotContain("lends");
    assertThat(session.err()).contains("lends its cores", "--yes");
  }

  @ParameterizedTest
  @CsvSource({
    "up --share --computers 12, --yes",
    "up --compose --share --computers 12, --yes",
    "up --share --computers 0, 1 to 50 computers",
    "up --share --computers 51 --yes, 1 to 50 computers",
    "up --share --minutes 0, 1 to 10080 minutes",
    "up --share --minutes 10081, 1 to 10080 minutes",
    "up --computers 12, need --share",
    "up --json, need --share"
  })
  void refusesWithTheRemedy(String command, String remedy) {
    CommandSession session = new CommandSession(home, false, "y\n");

    assertThat(session.run(command.split(" ", -1))).isEqualTo(2);
    assertThat(session.err()).contains(remedy);
  }
}
