package io.trainyard.node.simulation;

import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * H1: a worker that gets a run of its own stops helping. H2: nobody helps with a run that has
 * ended, or that another worker has now. H3: without faults, no run waits while a worker is free.
 */
final class HelperCheck {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Redis may take 5 s to fail, and the journal's records arrive late. */
  private static final int LIMIT = 10;

  private final SimulatedCluster cluster;
  private final Consumer<String> fail;
  private final Map<String, Integer> seconds = new HashMap<>();

  HelperCheck(SimulatedCluster cluster, Consumer<String> fail) {
    this.cluster = cluster;
    this.fail = fail;
    check();
  }

  private void check() {
    for (WorkerHost host : cluster.workers()) {
      boolean works = host.isWorking();
      host.backend()
          .ifPresent(backend -> {
            count(
                "H1: " + host.id() + " does not start its own run",
                works && backend.waitsForThread());
            count(
                "H2: " + host.id() + " helps in vain",
                works && backend.helped().filter(this::isOver).isPresent());
          });
    }
    if (cluster.isFaultless()) {
      checkQueue();
    }
    cluster.time().after(INTERVAL, this::check);
  }

  private void checkQueue() {
    Set<String> queued = Set.copyOf(cluster.brokerJournal().registry().queuedIds());
    boolean free =
        cluster.workers().stream()
            .anyMatch(host -> host.core().filter(core -> core.freeSlots() > 0).isPresent());
    seconds.keySet().removeIf(text -> text.startsWith("H3") && !queued.contains(text.substring(4)));
    queued.forEach(runId -> count("H3: " + runId, free));
  }

  private boolean isOver(RunToHelp helped) {
    return cluster
        .brokerJournal()
        .registry()
        .find(helped.runId())
        .map(Run::phase)
        .filter(
            phase -> phase instanceof RunPhase.Owned owned && owned.attempt() == helped.attempt())
        .isEmpty();
  }

  /** Fails if something is wrong in many checks in a row. */
  private void count(String what, boolean wrong) {
    int now = wrong ? seconds.merge(what, 1, Integer::sum) : 0;
    seconds.put(what, now);
    if (now == LIMIT) {
      fail.accept(what);
    }
  }
}
