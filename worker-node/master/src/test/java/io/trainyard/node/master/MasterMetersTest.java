package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.node.master.assignment.DatasetReadiness;
import io.trainyard.node.master.assignment.WeightsReadiness;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.RunScenario;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MasterMetersTest {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final InMemoryJournal journal = new InMemoryJournal();
  private final RunScenario scenario = journal.scenario;
  private final Owner one = scenario.worker("worker-1");
  private final MasterCore core =
      new MasterCore(
          "me",
          new MasterDependencies(
              journal,
              new ManualTimer(),
              (partition, task) -> CompletableFuture.completedFuture(null),
              (id, number, offset) -> CompletableFuture.completedFuture(null),
              ref -> new DatasetReadiness.Answer.Ready(ref, List.of()),
              (run, encoder) -> new WeightsReadiness.Answer.Ready(),
              () -> 0,
              () -> false));
  private final MasterMeters meters = new MasterMeters(registry, journal, () -> 7, core);

  @Test
  void countsAttemptsByOutcomeAndLossesByReason() {
    scenario.running("a", one).submitted("waits");
    apply(new AttemptLost("a", 1, one, EndReasons.NO_HEARTBEATS));
    scenario.opened("a", 2).then(new Claimed("a", 2, one));
    apply(new HandedOver("a", 2, one, "a reason without a tag", 0));
    scenario.running("b", one);
    apply(new Succeeded("b", 1, one, RunScenario.result()));

    assertThat(attempts("lost")).isEqualTo(1);
    assertThat(attempts("handed_over")).isEqualTo(1);
    assertThat(attempts("succeeded")).isEqualTo(1);
    assertThat(losses("unheard")).isEqualTo(1);
    assertThat(losses("other")).isEqualTo(1);
  }

  @Test
  void ignoresEventsThatDoNotCount() {
    scenario.running("a", one);

    apply(new AttemptLost("a", 1, new Owner("worker-1", 77), EndReasons.NO_HEARTBEATS));

    assertThat(attempts("lost")).isZero();
    assertThat(losses("unheard")).isZero();
  }

  @Test
  void countersStartAtZero() {
    assertThat(registry.find(MetricNames.ATTEMPTS).counters()).hasSize(8);
    assertThat(registry.find(MetricNames.LOSSES).counters())
        .hasSize(14)
        .allSatisfy(counter -> assertThat(counter.count()).isZero());
  }

  @Test
  void showsTheQueueAndTheLagOfTheJournal() {
    scenario.submitted("a").submitted("b").running("c", one);

    assertThat(registry.get(MetricNames.RUNS_QUEUED).gauge().value()).isEqualTo(2);
    assertThat(registry.get(MetricNames.RUNS_HANDED).gauge().value()).isEqualTo(1);
    assertThat(registry.get(MetricNames.JOURNAL_LAG).gauge().value()).isEqualTo(7);
    assertThat(registry.get(MetricNames.WORKERS).gauge().value()).isZero();
    assertThat(registry.get(MetricNames.PROBE_GAPS).functionCounter().count()).isZero();
  }

  private void apply(JournalEvent event) {
    scenario.then(event);
    meters.applied(
        new JournalEntry(scenario.registry().offset(), Instant.EPOCH, event),
        scenario.decision(),
        scenario.registry());
  }

  private double attempts(String outcome) {
    return registry.counter(MetricNames.ATTEMPTS, MetricNames.OUTCOME, outcome).count();
  }

  private double losses(String reason) {
    return registry.counter(MetricNames.LOSSES, MetricNames.REASON, reason).count();
  }
}
