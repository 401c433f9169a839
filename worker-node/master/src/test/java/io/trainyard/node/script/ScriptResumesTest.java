package io.trainyard.node.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.script.ResumeRequest;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.script.Secrets;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.node.master.InMemoryJournal;
import io.trainyard.node.run.Attempt;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.run.RunViews;
import io.trainyard.node.run.ScriptRules;
import io.trainyard.node.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScriptResumesTest {
  private final InMemoryJournal journal = new InMemoryJournal();
  private final RunScenario scenario = journal.scenario;
  private final InMemoryTelemetry telemetry = new InMemoryTelemetry();
  private final VirtualTime time = new VirtualTime();
  private final ScriptTracker tracker = new ScriptTracker(journal, telemetry, time.clock());
  private final ScriptResumes resumes = new ScriptResumes(journal, tracker, _ -> true);
  private final Owner owner = scenario.worker("worker-1");

  @BeforeEach
  void startAScript() {
    scenario.script("a", "bob", 0);
    start();
  }

  private Run run() {
    return scenario.run("a");
  }

  private ScriptView script() {
    return Objects.requireNonNull(run().script());
  }

  private void start() {
    int attempt = run().attemptNumber() + 1;
    scenario
        .opened("a", attempt)
        .then(new JournalEvent.Claimed("a", attempt, owner))
        .then(
            new JournalEvent.Started("a", attempt, owner, 0, RunScenario.START, RunScenario.START));
  }

  private void failWith(String checkpoint) {
    scenario
        .then(RunScenario.file("a", "last.pt", checkpoint.repeat(64), 1))
        .then(RunScenario.end("a", RunState.FAILED, 1));
  }

  private void resume(@Nullable Integer from, String... arguments) {
    resumes.queue(run(), new ResumeRequest(List.of(arguments), from), "bob", null);
    start();
  }

  private ScriptReceipt log(long first, long last) {
    List<ScriptPoint> points =
        LongStream.rangeClosed(first, last)
            .mapToObj(step -> new ScriptPoint(step, 0, Map.of("loss", 1.0)))
            .toList();
    var batch = new ScriptBatch(1, points, null, null, null, null, null, List.of());
    return tracker.inbox(run()).receive(run(), List.of(batch));
  }

  @Test
  void aResumedScriptNumbersItsBatchesAnewAndGoesOnWithTheCurve() {
    log(1, 100);
    failWith("1");
    resume(null);

    ScriptReceipt receipt = log(51, 60);

    assertThat(receipt.sequence()).isEqualTo(1);
    assertThat(receipt.notices()).isEmpty();
    assertThat(tracker.series(run(), 1_000).curves().getFirst().steps())
        .isEqualTo(LongStream.rangeClosed(1, 60).boxed().toList());
    assertThat(run().counting().metric(1, 100)).isTrue();
    assertThat(Objects.requireNonNull(script().resumed()).steps().own()).isEqualTo(100);
  }

  @Test
  void aStartFromTheBeginningIsToldAndCanBeTakenBack() {
    log(1, 100);
    failWith("1");
    resume(null);
    assertThat(log(1, 5).notices()).singleElement().asString().contains("--from-attempt 1");
    failWith("2");

    resume(1);

    assertThat(script().files()).extracting(ScriptFile::id).containsExactly("1".repeat(64));
    assertThat(run().counting().metric(2, 5)).isFalse();
    Counting ofViews = Counting.of(RunViews.of(run(), null, null).attempts());
    assertThat(List.of(ofViews.metric(1, 100), ofViews.metric(2, 5))).containsExactly(true, false);
    assertThat(Objects.requireNonNull(script().resumed()).steps().own()).isEqualTo(100);
  }

  @Test
  void theWayBackNeverLeadsToAnAttemptThatWasSetAside() {
    log(1, 100);
    failWith("1");
    resume(null);
    failWith("2");
    resume(1);

    assertThat(ScriptResumes.startedOver(run(), "loss")).contains("--from-attempt 1");
  }

  @Test
  void anEarlierAttemptCannotReportWhileTheRunWaitsInTheQueue() {
    failWith("1");
    resume(null);
    assertThat(ScriptResumes.mayReport(run(), 2)).isTrue();
    failWith("2");

    resumes.queue(run(), new ResumeRequest(null, null), "bob", null);

    assertThat(ScriptResumes.mayReport(run(), 2)).isFalse();
  }

  @Test
  void anAttemptThatWasSetAsideCanComeBack() {
    failWith("1");
    resume(null);
    failWith("2");
    resume(1);
    failWith("3");

    resume(2);

    assertThat(run().attempts())
        .extracting(Attempt::isSetAside)
        .containsExactly(false, false, true, false);
  }

  @Test
  void onlyAttemptsThatChangeAFilePushOthersOut() {
    for (String checkpoint : List.of("1", "1", "1", "1", "2", "3")) {
      failWith(checkpoint);
      resume(null);
    }
    assertThat(script().earlier()).extracting(Resumption.Earlier::attempt).containsExactly(1, 5, 6);

    failWith("4");
    resume(null);

    assertThat(script().earlier()).extracting(Resumption.Earlier::attempt).containsExactly(5, 6, 7);
  }

  @Test
  void argumentsReplaceThoseOfTheLastResumeAndStaySecret() {
    failWith("1");
    resume(null, "--epochs", "5");
    failWith("1");
    resume(null, "--token", "secret");
    failWith("1");

    resume(null, "--token", Secrets.MASK, "--fast");

    assertThat(run().spec().asScript().orElseThrow().command())
        .containsExactly("python", "train.py", "--token", "secret", "--fast");
    assertThat(script().addedArguments()).containsExactly("--token", Secrets.MASK, "--fast");
    assertThat(script().submittedCommand()).hasSize(script().spec().command().size() - 3);
  }

  @Test
  void aRepeatedRequestResumesOnce() {
    failWith("1");
    resumes.queue(run(), ResumeRequest.UNCHANGED, "bob", "key");
    start();
    failWith("2");

    resumes.queue(run(), ResumeRequest.UNCHANGED, "bob", "key");
    assertThat(run().state()).isEqualTo(RunState.FAILED);

    resume(null);
    assertThatThrownBy(() -> resumes.queue(run(), ResumeRequest.UNCHANGED, "bob", "key"))
        .hasMessageContaining("resumed again");
  }

  @Test
  void onlyItsPersonResumesAndOnlyAfterTheEnd() {
    assertThatThrownBy(() -> resume(null)).hasMessageContaining("cancel it, then resume");
    failWith("1");

    assertThatThrownBy(() -> resumes.queue(run(), ResumeRequest.UNCHANGED, null, null))
        .hasMessageContaining("Only bob");
  }

  @Test
  void afterALostWorkerItWaitsAMinuteForTheFiles() {
    scenario.then(new JournalEvent.AttemptLost("a", 1, owner, EndReasons.NO_HEARTBEATS));
    Instant due = Collections.max(List.of(run().since(), time.clock().instant())).plusSeconds(60);
    assertThatThrownBy(() -> resume(null)).hasMessageContaining("still arriving");

    time.advance(Duration.between(time.clock().instant(), due));
    resume(null);

    assertThat(run().state()).isEqualTo(RunState.RUNNING);
  }

  @Test
  void aWorkerThatStartedAfterTheEndLearnsTheRunFromTheResume() {
    failWith("1");
    resumes.queue(run(), new ResumeRequest(List.of("--fast"), null), "bob", null);
    var event =
        new ScriptEvent.ScriptResumed(
            "a",
            (ScriptRunSpec) run().spec(),
            run().files(),
            Objects.requireNonNull(run().resumed()),
            List.of());

    Run known = new RunScenario().then(event).opened("a", 2).run("a");

    assertThat(known.state()).isEqualTo(RunState.STARTING);
    assertThat(known.spec()).isEqualTo(run().spec());
    assertThat(known.files()).isEqualTo(run().files());
    assertThat(ScriptRules.isKnownInPart(known)).isTrue();
    assertThat(ScriptRules.isKnownInPart(run())).isFalse();
  }
}
