package io.trainyard.node.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.EndedRun;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.search.Trial;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.transfer.AllEventsJournal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordProtocolTest {
  private static final RunSpec USUAL = RunScenario.spec();
  private static final RunSpec WITH_DROPOUT =
      RunSpec.of(
          ModelType.MLP,
          "mnist",
          new Hyperparameters(3, 128, 0.001, 42, Map.of("dropout", 0.2)),
          null,
          List.of());

  /** An older node would otherwise train another network than the user has asked for. */
  @Test
  void olderNodesCannotReadRecordsThatTheyWouldMisunderstand() {
    Trial trial = new Trial("s", 1);

    assertThat(RecordProtocol.of(Submitted.of("a", WITH_DROPOUT, "hash"))).isEqualTo(2);
    assertThat(RecordProtocol.of(new Task("a", 1, WITH_DROPOUT, "d", 7, null, null, null)))
        .isEqualTo(2);
    assertThat(RecordProtocol.of(new Submitted("a", USUAL, "hash", null, null, null, trial, null)))
        .isEqualTo(2);
  }

  @Test
  void olderWorkersFollowARunOfNumbersButDoNotTrainIt() {
    RunSpec numbers = USUAL.withPredict(LabelKind.NUMBER);

    assertThat(RecordProtocol.of(Submitted.of("a", numbers, "hash"))).isEqualTo(1);
    assertThat(RecordProtocol.of(new Task("a", 1, numbers, "d", 7, null, null, null))).isEqualTo(3);
  }

  @Test
  void olderWorkersDoNotTrainOnDerivedInputs() {
    RunSpec derived = USUAL.withNewerDataset(true).withName("a").withPredict(null);

    assertThat(RecordProtocol.of(new Task("a", 1, derived, "d", 7, null, null, null))).isEqualTo(3);
  }

  @Test
  void olderNodesCanReadAllOtherRecords() {
    assertThat(RecordProtocol.of(Submitted.of("a", USUAL, "hash"))).isEqualTo(1);
    assertThat(RecordProtocol.of(new Task("a", 1, USUAL, "d", 7, null, null, null))).isEqualTo(1);
    assertThat(RecordProtocol.of(new CancelRequested("a", null, null))).isEqualTo(1);
  }

  @Test
  void olderWorkersFollowARunOfTagsButDoNotTrainIt() {
    RunSpec tags =
        USUAL.withPredict(LabelKind.TAGS).withName("a").withChoice(null).withNewerDataset(null);

    assertThat(Json.text(Submitted.of("a", tags, "hash"))).doesNotContain("TAGS");
    assertThat(RecordProtocol.of(new Task("a", 1, tags, "d", 7, null, null, null))).isEqualTo(3);
  }

  @Test
  void olderNodesStopAtEveryRecordOfAScript() {
    Submitted submitted = RunScenario.script("a", null);
    ScriptEvent end = RunScenario.end("a", RunState.SUCCEEDED, 0);
    EndedRun ended = new RunScenario().tracked("a").then(end).ended("a", null);

    assertThat(
            List.<Object>of(
                submitted,
                end,
                new Imported("a", null, ended),
                new Task("a", 1, submitted.spec(), "d", 7, null, null, null)))
        .allMatch(value -> RecordProtocol.of(value) == 4);
  }

  @Test
  void olderNodesReadEveryEventBeforeTheFirstScript() {
    List<JournalEvent> before =
        AllEventsJournal.events().stream()
            .takeWhile(event -> !event.equals(RunScenario.script("script", null)))
            .toList();

    assertThat(before)
        .hasSizeGreaterThan(50)
        .allMatch(event -> RecordProtocol.of(event) < 4)
        .noneMatch(event -> Json.text(event).contains("\"script\""));
  }
}
