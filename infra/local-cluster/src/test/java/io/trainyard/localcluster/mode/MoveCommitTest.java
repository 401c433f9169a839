package io.trainyard.localcluster.mode;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.InterruptedWork;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.process.ProcessIdentity;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MoveCommitTest extends HomeFixture {
  private static final int STEPS = 11;
  private static final int STEPS_TO_RECORD = 2;

  static Stream<Arguments> crashes() {
    return IntStream.rangeClosed(0, STEPS)
        .boxed()
        .flatMap(done ->
            Stream.of(
                Arguments.of(done, Topology.embedded(), Topology.standard()),
                Arguments.of(done, Topology.full(), Topology.embedded())));
  }

  @ParameterizedTest
  @MethodSource("crashes")
  void aCrashAfterAnyStepLeavesExactlyOneCopy(int done, Topology from, Topology to)
      throws Exception {
    // What a failed first start has left.
    PatientFiles.deleteTree(fill(to, "nothing").data());
    crashAfter(done, from, to);
    Topology expected = done < STEPS_TO_RECORD ? from : to;
    assertThat(mode().topology()).isEqualTo(expected);
    assertThat(mode().plan().notes()).isEmpty();

    List<String> notes = settle();

    assertThat(notes).hasSize(done < STEPS ? 1 : 0);
    String outcome = expected.equals(from) ? "taken back" : "finished";
    assertThat(notes)
        .allSatisfy(note -> assertThat(note).contains(outcome, expected.description()));
    assertThat(mode().topology()).isEqualTo(expected);
    assertThat(content()).isEqualTo(expected.equals(from) ? "source" : "copy");
    assertThat(names())
        .contains("box-" + expected.name())
        .isSubsetOf("box-" + expected.name(), "box-" + to.name());
    assertThat(mode().plan(to).source()).isEqualTo(expected.equals(from) ? from : null);
  }

  @Test
  void keepsTheSourceIfAnEarlierVersionHasStartedAClusterInTheTargetsPlace() throws IOException {
    crashAfter(STEPS_TO_RECORD, Topology.embedded(), Topology.standard());
    LocalClusterFolder other = fill(Topology.standard(), "other");

    MoveCommit.recover(home());

    assertThat(content()).isEqualTo("source");
    assertThat(other.data().resolve("runs")).hasContent("other");
    assertThat(names()).containsExactlyInAnyOrder("box-embedded", "box-default");
  }

  @Test
  void keepsTheSourceIfTheCopyIsGone() throws IOException {
    crashAfter(STEPS_TO_RECORD, Topology.standard(), Topology.embedded());
    PatientFiles.deleteTree(LocalClusterFolder.ofMove(home()).root());

    MoveCommit.recover(home());

    assertThat(content()).isEqualTo("source");
    assertThat(names()).containsExactly("box-default");
  }

  @ParameterizedTest
  @ValueSource(ints = {STEPS_TO_RECORD, STEPS})
  void keepsASourceOfWhichSomethingWasLeftOut(int done) throws IOException {
    fill(Topology.embedded(), "source");
    fill(LocalClusterFolder.ofMove(home()), Topology.standard(), "copy");
    MoveCommit commit = new MoveCommit("embedded", "default", "box-embedded.old-1");
    for (MoveCommit.Step step : commit.steps(home()).subList(0, done)) {
      step.run();
    }

    MoveCommit.recover(home());

    assertThat(content()).isEqualTo("copy");
    assertThat(folder.resolve("box-embedded.old-1/data/runs")).hasContent("source");
  }

  @Test
  void leavesAMoveAloneWhileItsSupervisorLives() throws Exception {
    crashAfter(0, Topology.embedded(), Topology.standard());
    ProcessIdentity alive = ProcessIdentity.of(ProcessHandle.current().pid()).orElseThrow();
    Files.writeString(home().supervisorFile(), Json.text(Map.of("process", alive, "port", 0)));

    assertThat(settle()).isEmpty();

    assertThat(LocalClusterFolder.ofMove(home()).data().resolve("runs")).hasContent("copy");
  }

  @Test
  void keepsTheLogsOfAMoveThatHasFailed() throws Exception {
    crashAfter(0, Topology.embedded(), Topology.standard());
    PatientFiles.deleteTree(LocalClusterFolder.ofMove(home()).data());

    assertThat(settle()).isEmpty();

    assertThat(LocalClusterFolder.ofMove(home()).logs()).exists();
  }

  /** Does what the next command does, and returns what it says. */
  private List<String> settle() throws Exception {
    List<String> notes = new ArrayList<>();
    assertThat(new InterruptedWork(home(), notes::add).settleIfIdle()).isEmpty();
    return notes;
  }

  private void crashAfter(int done, Topology from, Topology to) throws IOException {
    fill(from, "source");
    fill(LocalClusterFolder.ofMove(home()), to, "copy");
    List<MoveCommit.Step> steps = new MoveCommit(from.name(), to.name(), null).steps(home());
    assertThat(steps).hasSize(STEPS);
    for (MoveCommit.Step step : steps.subList(0, done)) {
      step.run();
    }
  }
}
