package io.trainyard.cli.run;

import static io.trainyard.cli.ExampleRuns.queued;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunView;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunLookupTest {
  private static final List<RunView> RUNS =
      List.of(
          queued("r-3aa1", "night"),
          queued("r-3bb2", "baseline"),
          queued("r-4", "night"),
          queued("r-44", "r-3"));

  @Test
  void lastIsTheNewestRun() {
    assertThat(pick("last")).isEqualTo("r-3aa1");
  }

  @Test
  void prefersACompleteIdToTheFirstCharactersOfAnother() {
    assertThat(pick("r-4")).isEqualTo("r-4");
  }

  @Test
  void acceptsTheFirstCharactersOfAnId() {
    assertThat(pick("r-3b")).isEqualTo("r-3bb2");
  }

  @Test
  void prefersANameToTheFirstCharactersOfAnId() {
    assertThat(pick("baseline")).isEqualTo("r-3bb2");
    assertThat(pick("r-3")).isEqualTo("r-44");
  }

  @Test
  void rejectsANameOfSeveralRunsAndListsThem() {
    assertThatThrownBy(() -> pick("night"))
        .isInstanceOf(UsageException.class)
        .hasMessage("\"night\" matches several runs: r-3aa1 (night), r-4 (night).");
  }

  @Test
  void rejectsTheFirstCharactersOfSeveralIds() {
    assertThatThrownBy(() -> pick("r-")).isInstanceOf(UsageException.class);
  }

  @Test
  void suggestsTheListOfRunsIfNoneMatches() {
    assertThatThrownBy(() -> pick("x\u001b"))
        .isInstanceOf(TrainyardException.class)
        .hasMessage("There is no run \"x?\". See `trainyard runs`.");
    assertThatThrownBy(() -> RunLookup.pick("last", List.of()))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining("There are no runs yet");
  }

  private static String pick(String word) {
    return RunLookup.pick(word, RUNS).runId();
  }
}
