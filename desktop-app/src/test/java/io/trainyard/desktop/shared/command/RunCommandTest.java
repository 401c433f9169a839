package io.trainyard.desktop.shared.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.desktop.page.SampleRuns;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunCommandTest {
  private final RunView running = SampleRuns.run("a", RunState.RUNNING);
  private final RunView ended = SampleRuns.run("b", RunState.SUCCEEDED);

  @Test
  void deletesContinuesAndRetriesFinishedRunsOnly() {
    assertThat(RunCommand.REMOVE.appliesTo(List.of(running))).isFalse();
    assertThat(RunCommand.REMOVE.appliesTo(List.of(running, ended))).isFalse();
    assertThat(RunCommand.REMOVE.appliesTo(List.of(ended, ended))).isTrue();
    assertThat(RunCommand.CONTINUE.appliesTo(List.of(ended))).isTrue();
    assertThat(RunCommand.RETRY.appliesTo(List.of(running, ended))).isFalse();
    assertThat(RunCommand.RETRY.appliesTo(List.of(ended))).as("it succeeded").isFalse();
    RunView failed = SampleRuns.run("c", RunState.FAILED);
    assertThat(RunCommand.RETRY.appliesTo(List.of(failed, failed))).isTrue();
  }

  @Test
  void doesNotContinueARunThatHasKeptTheFrozenEncoder() {
    Finding kept = FindingCode.FINE_TUNING_UNPROVEN.with(Remedy.none(), 30);
    RunView frozen =
        SampleRuns.run(
            "c",
            RunState.SUCCEEDED,
            run -> run.withObjectProperty("result").putPOJO("findings", List.of(kept)));

    assertThat(RunCommand.CONTINUE.appliesTo(List.of(frozen))).isFalse();
    assertThat(RunCommand.CLONE.appliesTo(List.of(frozen))).isTrue();
  }

  @Test
  void adjustsExactlyOneActiveRun() {
    assertThat(RunCommand.STEER.appliesTo(List.of(running))).isTrue();
    assertThat(RunCommand.STEER.appliesTo(List.of(running, running))).isFalse();
    assertThat(RunCommand.STEER.appliesTo(List.of(ended))).isFalse();
  }

  @Test
  void offersNothingWithoutRuns() {
    assertThat(RunCommand.values()).noneMatch(command -> command.appliesTo(List.of()));
  }
}
