package io.trainyard.node.helper.adaptive;

import io.trainyard.contract.run.Bottleneck;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.engine.train.adaptive.Pace;
import io.trainyard.node.helper.ledger.WorkLedger;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the user how fast each worker is and what limits the run, and finds a link that is shared
 * by too many. Not thread-safe.
 */
final class SharingMonitor {
  private static final long REPORT_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  /** Helpers that lose less of their time are not limited by anything but their processors. */
  private static final double NOTABLE_LOSS = 0.15;

  /** If they lose this much, fewer of them are as fast, and give a better model. */
  private static final double CROWDED_LOSS = 0.45;

  private static final double CROWDED_LOSS_OF_LARGE_STEPS = 0.7;

  private static final long CROWDED_NANOS = Duration.ofSeconds(4).toNanos();

  private final Pace pace;
  private final WorkLedger ledger;
  private final Consumer<RunWorkers> listener;
  private final Set<String> fetching = new HashSet<>();
  private long reportedAt;
  private boolean reportedHelpers;
  private long uncrowdedAt;
  private boolean waitingIsUsual;

  SharingMonitor(Pace pace, WorkLedger ledger, Consumer<RunWorkers> listener, long now) {
    this.pace = pace;
    this.ledger = ledger;
    this.listener = listener;
    this.reportedAt = now - REPORT_INTERVAL_NANOS;
    this.uncrowdedAt = now;
  }

  /** In large steps, helpers always wait for the link, and fewer are faster only on a slow one. */
  void expectWaiting() {
    waitingIsUsual = true;
  }

  void setFetching(String worker, boolean isFetching) {
    var _ = isFetching ? fetching.add(worker) : fetching.remove(worker);
  }

  boolean isFetching(String worker) {
    return fetching.contains(worker);
  }

  /** Returns whether the link could carry more without delaying the training. */
  boolean isLinkFree() {
    return fetching.isEmpty() && (waitingIsUsual || !pace.isAtLongestRounds());
  }

  void reportIfDue(List<RecruitedHelper> all, long now) {
    if (now - reportedAt < REPORT_INTERVAL_NANOS) {
      return;
    }
    List<String> measured = measured(all);
    if (!all.isEmpty() || reportedHelpers) {
      reportedAt = now;
      reportedHelpers = !all.isEmpty();
      List<WorkerSpeed> speeds =
          Stream.concat(Stream.of(ledger.owner()), measured.stream())
              .sorted()
              .map(worker -> new WorkerSpeed(worker, pace.itemsPerSecondOf(worker)))
              .toList();
      listener.accept(
          new RunWorkers(
              speeds.size(), pace.lossOf(ledger.owner()), speeds, bottleneck(all), List.of()));
    }
  }

  private @Nullable Bottleneck bottleneck(List<RecruitedHelper> all) {
    boolean waiting = meanLoss(measured(all)) > NOTABLE_LOSS;
    if (!fetching.isEmpty() && (waiting || all.stream().anyMatch(this::lacksTasks))) {
      return Bottleneck.data();
    }
    if (waiting && isOwnerOverloaded()) {
      return Bottleneck.slowComputer(ledger.computerOf(ledger.owner()));
    }
    return waiting ? Bottleneck.link() : null;
  }

  private boolean lacksTasks(RecruitedHelper helper) {
    return waitingIsUsual ? !helper.hasReplica() : helper.openTasks() == 0;
  }

  boolean isOwnerOverloaded() {
    return pace.lossOf(ledger.owner()) > 0.5;
  }

  /** Returns the helper that waits most, if all have long waited much of their time. */
  Optional<String> oneTooMany(List<RecruitedHelper> all, long now) {
    List<String> measured = measured(all);
    double crowded = waitingIsUsual ? CROWDED_LOSS_OF_LARGE_STEPS : CROWDED_LOSS;
    if (measured.size() < 2 || !fetching.isEmpty() || meanLoss(measured) < crowded) {
      uncrowdedAt = now;
    } else if (now - uncrowdedAt > CROWDED_NANOS) {
      uncrowdedAt = now;
      return measured.stream().max(Comparator.comparingDouble(pace::lossOf));
    }
    return Optional.empty();
  }

  private List<String> measured(List<RecruitedHelper> all) {
    return all.stream().map(RecruitedHelper::worker).filter(id -> pace.shareOf(id) > 0).toList();
  }

  private double meanLoss(List<String> workers) {
    return workers.stream().mapToDouble(pace::lossOf).average().orElse(0);
  }
}
