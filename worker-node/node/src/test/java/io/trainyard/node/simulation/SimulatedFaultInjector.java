package io.trainyard.node.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Injects faults: kills, suspends and disconnects processes, and breaks the store and the training.
 */
final class SimulatedFaultInjector {
  private static final int MAX_DURATION_MILLIS = 70_000;

  private final SimulatedCluster cluster;
  private final Random random;
  private final Consumer<String> onStall;
  private boolean active = true;

  /**
   * Creates an injector, which does nothing before it starts.
   *
   * @param worried receives the id of each run that stalls
   */
  SimulatedFaultInjector(SimulatedCluster cluster, Consumer<String> worried) {
    this.cluster = cluster;
    this.onStall = worried;
    this.random = cluster.random();
  }

  void scheduleNext() {
    cluster.time().after(Duration.ofMillis(2_000 + random.nextInt(25_000)), this::injectFault);
  }

  /** Injects no new faults. Current ones end at their time. */
  void stop() {
    active = false;
  }

  private void injectFault() {
    if (!active) {
      return;
    }
    switch (random.nextInt(17)) {
      case 0, 1, 2 -> worker().kill();
      case 3 -> worker().terminate();
      case 4, 5 -> worker().process().ifPresent(this::freeze);
      case 6, 7 -> cut(worker().id());
      case 8 -> master().kill();
      case 9 -> master().process().ifPresent(this::freeze);
      case 10 -> master().process().ifPresent(process -> cut(process.name()));
      case 11 -> breakLearning();
      case 12 -> cutJournal(worker().id());
      case 13 -> cluster.invalidEvents().injectBurst();
      case 14 -> worker().start();
      case 15 -> takeStoreAway();
      default -> breakStore();
    }
    scheduleNext();
  }

  private WorkerHost worker() {
    return pick(cluster.workers());
  }

  private MasterHost master() {
    return pick(cluster.masters());
  }

  private <T> T pick(List<T> of) {
    return of.get(random.nextInt(of.size()));
  }

  private Duration randomDuration() {
    return Duration.ofMillis(1_000 + random.nextInt(MAX_DURATION_MILLIS));
  }

  private void freeze(VirtualProcess process) {
    process.suspend();
    cluster.time().after(randomDuration(), process::resume);
  }

  private void cut(String process) {
    cluster.faults().disconnect(process);
    cluster.time().after(randomDuration(), () -> cluster.faults().reconnect(process));
  }

  private void cutJournal(String process) {
    cluster.faults().disconnectJournal(process);
    cluster.time().after(randomDuration(), () -> cluster.faults().reconnectJournal(process));
  }

  private void breakLearning() {
    worker()
        .learning()
        .ifPresent(session -> {
          switch (random.nextInt(5)) {
            case 0, 1 -> hang(session);
            case 2, 3 -> session.failTemporarily();
            default -> cluster.store().makeRunFail(session.assignment().runId());
          }
        });
  }

  private void hang(SeededTrainingSession session) {
    session.hang();
    onStall.accept(session.assignment().runId());
  }

  /** Makes the store unavailable for checkpoints and datasets. */
  private void takeStoreAway() {
    cluster.store().setUnavailable(true);
    cluster
        .time()
        .after(randomDuration().multipliedBy(2), () -> cluster.store().setUnavailable(false));
    worker().learning().ifPresent(session -> onStall.accept(session.assignment().runId()));
  }

  /** Damages a run's newest checkpoint, or makes the brokers unavailable. */
  private void breakStore() {
    if (random.nextBoolean()) {
      cluster.brokerJournal().registry().runs().values().stream()
          .filter(run -> !run.hasEnded())
          .findFirst()
          .flatMap(run -> run.checkpoints().newest())
          .ifPresent(cluster.store()::damage);
    } else {
      takeBrokersAway();
    }
  }

  /** Disconnects all processes at once; they reconnect at different times. */
  private void takeBrokersAway() {
    int outage = random.nextInt(20_000);
    List<String> all = new ArrayList<>();
    cluster.workers().forEach(host -> all.add(host.id()));
    cluster.masters().forEach(host -> all.add(host.id()));
    for (String process : all) {
      cluster.faults().disconnect(process);
      cluster
          .time()
          .after(
              Duration.ofMillis(outage + random.nextInt(16_000)),
              () -> cluster.faults().reconnect(process));
    }
  }
}
