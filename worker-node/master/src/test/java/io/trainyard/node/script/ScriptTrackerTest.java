package io.trainyard.node.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.script.ScriptProbe;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptStep;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.master.InMemoryJournal;
import io.trainyard.node.run.Run;
import io.trainyard.node.simulation.VirtualTime;
import io.trainyard.store.table.StoredMedia;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScriptTrackerTest {
  private final InMemoryJournal journal = new InMemoryJournal();
  private final InMemoryTelemetry telemetry = new InMemoryTelemetry();
  private final VirtualTime time = new VirtualTime();
  private final ScriptTracker master = newMaster();

  @BeforeEach
  void startAScript() {
    journal.scenario.tracked("a");
  }

  private ScriptTracker newMaster() {
    return new ScriptTracker(journal, telemetry, time.clock());
  }

  private Run run() {
    return journal.scenario.run("a");
  }

  private ScriptReceipt send(ScriptTracker to, ScriptBatch... batches) {
    return to.inbox(run()).receive(run(), List.of(batches));
  }

  private static ScriptBatch batch(long sequence) {
    return batch(sequence, 1, Map.of("loss", 1.0 / sequence));
  }

  private static ScriptBatch batch(long sequence, int points, Map<String, Double> values) {
    return new ScriptBatch(
        sequence,
        Collections.nCopies(points, new ScriptPoint(sequence, 0, values)),
        null,
        null,
        null,
        null,
        null,
        List.of());
  }

  private void assertStored(Long... sequences) {
    assertThat(telemetry.metrics).extracting(Metric::sequence).containsExactly(sequences);
  }

  @Test
  void aRepeatedBatchCountsOnce() {
    send(master, batch(1), batch(2));

    assertThat(send(master, batch(2), batch(3)).sequence()).isEqualTo(3);
    assertStored(1L, 2L, 3L);
  }

  @Test
  void afterALostAcknowledgementTheLogSaysWhatCounts() {
    telemetry.failAfterMetrics = 2;
    assertThatThrownBy(() -> send(master, batch(1), batch(2), batch(3)))
        .isInstanceOf(TrainyardException.class);

    send(master, batch(1), batch(2), batch(3));

    assertStored(1L, 2L, 3L);
  }

  @Test
  void mastersContinueWhereAnotherHasStopped() {
    send(master, batch(1));
    send(newMaster(), batch(1), batch(2));
    send(master, batch(3));

    assertStored(1L, 2L, 3L);
  }

  @Test
  void aSilentScriptHasNoContactUntilItReturns() {
    send(master);
    time.advance(ScriptLimits.NO_CONTACT.minusSeconds(1));
    assertThat(master.lostContact(run())).isEmpty();
    time.advance(Duration.ofSeconds(1));
    assertThat(master.lostContact(run()).orElseThrow().sentence()).contains("no contact");

    send(master);

    assertThat(master.lostContact(run())).isEmpty();
  }

  @Test
  void aScriptThatStaysSilentFailsAndKeepsItsLastValues() {
    send(master, batch(1), batch(2));
    time.advance(ScriptLimits.FAILURE_WITHOUT_CONTACT.minusSeconds(1));
    master.check();
    assertThat(run().state()).isEqualTo(RunState.RUNNING);

    time.advance(Duration.ofSeconds(1));
    master.check();
    master.check();

    assertThat(run().state()).isEqualTo(RunState.FAILED);
    assertThat(Objects.requireNonNull(run().script()).summary().latest())
        .containsEntry("loss", 0.5);
  }

  @Test
  void neitherAnOutageNorAnotherMasterFailsAScript() {
    send(master, batch(1));
    time.advance(ScriptLimits.FAILURE_WITHOUT_CONTACT);
    ScriptTracker restarted = newMaster();

    restarted.check();
    send(restarted, batch(2));
    master.check();

    assertThat(run().state()).isEqualTo(RunState.RUNNING);
  }

  @Test
  void badAndSurplusNamesAreLeftOutWithANotice() {
    Map<String, Double> values = new LinkedHashMap<>(Map.of("two\nlines", 1.0));
    IntStream.rangeClosed(0, ScriptLimits.MAX_NAMES).forEach(i -> values.put("m" + i, 1.0));

    ScriptReceipt receipt = send(master, batch(1, 1, values));

    assertThat(receipt.notices()).hasSize(2);
    assertThat(telemetry.series("a").names())
        .hasSize(ScriptLimits.MAX_NAMES)
        .doesNotContain("two\nlines");
  }

  @Test
  void theBatchesBeyondTheValuesOfOneReportWaitAtTheirSender() {
    ScriptBatch[] flood =
        LongStream.rangeClosed(1, 3)
            .mapToObj(i -> batch(i, ScriptInbox.MAX_VALUES_PER_REPORT / 2, Map.of("x", 1.0)))
            .toArray(ScriptBatch[]::new);

    assertThat(send(master, flood).sequence()).isEqualTo(2);
    assertThat(send(master, flood).sequence()).isEqualTo(3);
  }

  @Test
  void theMediaOfABatchThatWasSentAgainCountOnce() {
    ScriptMedia text = new ScriptMedia.Text("sample", 0, 0, "To be");
    List<ScriptMedia> most = Collections.nCopies(ScriptLimits.MAX_MEDIA_PER_STEP, text);
    ScriptBatch full = new ScriptBatch(2, List.of(), null, null, null, null, null, most);
    telemetry.failAfterMetrics = 1;
    assertThatThrownBy(() -> send(master, batch(1), full)).isInstanceOf(TrainyardException.class);

    assertThat(send(master, batch(1), full).notices()).isEmpty();

    assertThat(telemetry.media.all()).extracting(StoredMedia::item).isEqualTo(most);
    ScriptBatch more = new ScriptBatch(3, List.of(), null, null, null, null, null, List.of(text));
    assertThat(send(newMaster(), more).notices()).singleElement().asString().contains("one step");
  }

  @Test
  void aFindingIsLoggedOnceAlsoAcrossMastersAndTheEnd() {
    Finding finding = send(master, withoutZeroGrad(1), withoutZeroGrad(2)).findings().getFirst();
    send(master, withoutZeroGrad(3));
    ScriptTracker restarted = newMaster();

    send(restarted, withoutZeroGrad(4));
    restarted.inbox(run()).conclude(run());

    assertThat(telemetry.lines)
        .extracting(LogLine::message)
        .containsExactly("Warning: " + finding.text());
  }

  @Test
  void aFindingThatOnlyTheEndBringsIsLogged() {
    send(master, batch(1));
    send(master, batch(2, 20, Map.of("loss", Double.NaN)));
    assertThat(telemetry.lines).isEmpty();

    master.inbox(run()).conclude(run());

    assertThat(telemetry.lines)
        .extracting(LogLine::logger)
        .containsExactly("finding.SCRIPT_LOSS_NOT_FINITE");
  }

  @Test
  void aCancelledScriptLearnsOfItAndItsLateBatchesCount() {
    journal.scenario.then(new CancelRequested("a", null, null));

    assertThat(send(master, batch(1)).state()).isEqualTo(RunState.CANCELLED);
    assertStored(1L);
  }

  @Test
  void aNewMasterJudgesWithTheMeasurementsOfTheOldOne() {
    assertThat(send(master, withoutZeroGrad(1)).findings()).isEmpty();

    assertThat(send(newMaster(), withoutZeroGrad(2)).findings())
        .extracting(Finding::code)
        .containsExactly("SCRIPT_NO_ZERO_GRAD");
  }

  private static ScriptBatch withoutZeroGrad(long sequence) {
    LayerStatistics layer = new LayerStatistics("fc", 0.1, 0.01, null, null, null, null);
    ScriptStep step =
        new ScriptStep("SGD", true, 1, 1, 0, false, null, List.of(), null, null, null);
    return new ScriptBatch(
        sequence,
        List.of(),
        null,
        null,
        new NetworkSample(sequence, List.of(layer)),
        new ScriptProbe(null, null, 0.1, step),
        null,
        List.of());
  }

  @Test
  void aLaterSettingNamesTheLoss() {
    send(
        master,
        new ScriptBatch(
            1, List.of(), null, Map.of("trainyard.loss", "mse"), null, null, null, List.of()));

    send(master, batch(2, 1, Map.of("loss", 1.0, "mse", 7.0)));

    assertThat(telemetry.metrics.get(1).loss()).isEqualTo(7);
  }

  @Test
  void aFaultWithOneScriptDoesNotEndTheCheck() {
    journal.scenario.tracked("broken");
    master.check();
    time.advance(ScriptLimits.FAILURE_WITHOUT_CONTACT);

    master.check();

    assertThat(run().state()).isEqualTo(RunState.FAILED);
  }

  @Test
  void aSecretSettingIsMasked() {
    send(
        master,
        new ScriptBatch(1, List.of(), null, Map.of("hub.token", "x"), null, null, null, List.of()));

    assertThat(Objects.requireNonNull(run().script()).config()).containsEntry("hub.token", "***");
  }
}
