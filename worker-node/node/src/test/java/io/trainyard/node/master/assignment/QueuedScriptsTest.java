package io.trainyard.node.master.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.master.ManualTimer;
import io.trainyard.node.master.TestHeartbeat;
import io.trainyard.node.run.RunScenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueuedScriptsTest {
  private final RunScenario scenario = new RunScenario();
  private final List<Heartbeat.OfWorker> workers = new ArrayList<>();

  @Test
  void aScriptGoesOnlyToAComputerThatAllowsItsPersonAndLetsOthersPass() {
    computer("closed", 1, 0);
    computer("open", 1, 0, "alice");
    scenario.script("of bob", "bob", 0).script("of alice", "alice", 0).submitted("network");

    assertThat(plan()).containsExactly("of alice on open-worker-1", "network on closed-worker-1");
    assertThat(reason("of bob")).contains("`trainyard scripts allow bob`");
    assertThat(places().waitsOnlyForTrials(scenario.run("of bob"))).isFalse();
    assertThat(places().waitsOnlyForTrials(scenario.run("of alice"))).isTrue();
  }

  @Test
  void aNearlyFullDiskTakesNoFurtherScriptButOtherRuns() {
    ScriptOffer full = new ScriptOffer(List.of("alice"), List.of(), ScriptOffer.Obstacle.DISK_FULL);
    workers.add(
        TestHeartbeat.of(scenario.worker("worker"))
            .build()
            .on(new Computer("lab", 2, 1, null, 2, null, null, null).with(full)));
    scenario.script("script", "alice", 0).submitted("network");

    assertThat(plan()).containsExactly("network on worker");
    assertThat(reason("script")).contains("nearly full", "`trainyard scripts files`");
  }

  @Test
  void theWorkersOfAComputerShareItsGpus() {
    computer("lab", 3, 1, "alice");
    scenario
        .script("two", "alice", 2)
        .script("a", "alice", 1)
        .script("b", "alice", 1)
        .script("none", "alice", 0);

    assertThat(plan()).containsExactly("a on lab-worker-1", "none on lab-worker-2");
    assertThat(reason("two"))
        .isEqualTo(
            "waits for 2 GPUs: no connected computer that allows scripts of alice has that many");
    assertThat(reason("b")).startsWith("waits for a free worker");
  }

  @Test
  void smallerScriptsDoNotPassOneThatWaitsForBusyGpus() {
    computer("lab", 2, 2, "alice");
    scenario
        .script("running", "alice", 1)
        .then(new JournalEvent.AttemptOpened("running", 1, "lab-worker-1", "", null));
    scenario.script("large", "alice", 2).script("small", "alice", 1);

    assertThat(plan()).isEmpty();
    assertThat(reason("large")).isEqualTo("waits for 2 GPUs that other scripts are using");
  }

  @Test
  void ranksStartTogetherOnDifferentComputersAndTakeAllTheirSlots() {
    computer("desk", 2, 0, "alice");
    computer("lab", 1, 0, "alice");
    computer("closed", 1, 0);
    scenario.ranks("two", "alice", RankOptions.of(2, 0, 0, false));
    JournalEvent.AttemptOpened opened = planned().getFirst().event();
    assertThat(opened.places()).extracting(RankPlace::computer).containsExactly("desk", "lab");

    scenario.then(opened).script("a", "alice", 0).script("b", "alice", 0);
    assertThat(plan()).containsExactly("a on desk-worker-2");
    assertThat(scenario.registry().countOnWorkers()).containsEntry("alice", 2L);
  }

  @Test
  void ranksWithTooFewWorkersHoldUpNobody() {
    computer("lab", 2, 0, "alice");
    scenario.ranks("three", "alice", RankOptions.of(3, 0, 0, false)).script("one", "alice", 0);

    assertThat(plan()).containsExactly("one on lab-worker-1");
    assertThat(reason("three")).startsWith("waits for 3 workers, but only 2 can run it");
  }

  @Test
  void othersPassRanksOnlyWhileTheseWaitForAnEarlierRun() {
    computer("lab", 2, 0, "alice");
    scenario.script("earlier", "alice", 0).then(planned().getFirst().event());
    scenario.ranks("two", "alice", RankOptions.of(2, 0, 0, false)).script("passes", "alice", 0);
    assertThat(plan()).containsExactly("passes on lab-worker-2");

    scenario.then(planned().getFirst().event()).script("later", "alice", 0);
    scenario.then(new JournalEvent.CancelRequested("earlier", null, null));
    assertThat(plan()).isEmpty();
    assertThat(reason("two")).isEqualTo("waits until 2 workers are free at the same time");

    scenario.then(new JournalEvent.CancelRequested("passes", null, null));
    assertThat(plan()).containsExactly("two on lab-worker-1");
  }

  @Test
  void restartedRanksPreferASpareWorkerToTheOneThatTheyHaveLost() {
    List.of("desk", "lab", "spare").forEach(name -> computer(name, 1, 0, "alice"));
    scenario.ranks("two", "alice", RankOptions.of(2, 0, 1, false));
    scenario.then(planned().getFirst().event()).claimed("two", workers.getFirst().owner());
    var steps = new Resumption.Steps(-1, -1);
    var loss = new Resumption(1, 0, 0, steps, 0, List.of(), List.of(), "lab-worker-1");
    var spec = (ScriptRunSpec) scenario.run("two").spec();

    scenario.then(new ScriptEvent.ScriptResumed("two", spec, List.of(), loss, List.of()));

    assertThat(planned().getFirst().event().places())
        .extracting(RankPlace::computer)
        .containsExactly("desk", "spare");
  }

  @Test
  void nobodyHelpsAScript() {
    Owner owner = scenario.worker("worker-1");
    scenario.script("a", "alice", 0).opened("a", 1).claimed("a", owner);

    assertThat(RunToHelp.choose(scenario.registry(), "other", worker -> false, Optional.empty()))
        .isEmpty();
    assertThat(new HelpingWorkers(new ManualTimer()).mayHelp("other", scenario.registry()))
        .isFalse();
  }

  private void computer(String name, int count, int gpus, String... people) {
    List<ScriptOffer.Gpu> cards =
        IntStream.range(0, gpus).mapToObj(i -> new ScriptOffer.Gpu("" + i, "GPU", 1)).toList();
    Computer computer =
        new Computer(name, 2, 1, null, 2, null, null, null)
            .with(new ScriptOffer(List.of(people), cards, null));
    for (int i = 1; i <= count; i++) {
      workers.add(TestHeartbeat.of(scenario.worker(name + "-worker-" + i)).build().on(computer));
    }
  }

  private List<QueueAssignment.PlannedAttempt> planned() {
    return QueueAssignment.plan(
        scenario.registry(), workers, run -> false, run -> Optional.of(""), id -> Optional.empty());
  }

  private List<String> plan() {
    return planned().stream()
        .map(attempt -> attempt.run().id() + " on " + attempt.worker().owner().workerId())
        .toList();
  }

  private ScriptPlaces places() {
    return new ScriptPlaces(scenario.registry(), workers);
  }

  private String reason(String run) {
    return places().explain(scenario.run(run)).sentence();
  }
}
