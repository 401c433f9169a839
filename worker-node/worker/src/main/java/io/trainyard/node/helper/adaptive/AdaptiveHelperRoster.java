package io.trainyard.node.helper.adaptive;

import io.trainyard.node.helper.HelperMessage;
import io.trainyard.node.helper.HelpersConnection;
import io.trainyard.node.helper.ledger.HelperReleaseReason;
import io.trainyard.node.helper.ledger.WorkLedger;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The helpers of {@link AdaptiveHelperCoordinator}: who is recruited, and who must stay away for a
 * while. Not thread-safe.
 */
final class AdaptiveHelperRoster {
  /**
   * A helper that cannot train offers its help every second. After this long, it counts as gone.
   */
  private static final long SILENCE_NANOS = Duration.ofSeconds(10).toNanos();

  private final HelpersConnection connection;
  private final WorkLedger ledger;
  private final Consumer<String> onRemoval;
  private final Map<String, RecruitedHelper> helpers = new TreeMap<>();
  private final Map<String, HelperReleaseBackoff> backoffs = new HashMap<>();

  /** The workers that were told to fetch data, and so must be told to free it. */
  private final Set<String> invited = new HashSet<>();

  private int maxHelpers;

  AdaptiveHelperRoster(
      HelpersConnection connection, int maxHelpers, WorkLedger ledger, Consumer<String> onRemoval) {
    this.connection = connection;
    this.maxHelpers = maxHelpers;
    this.ledger = ledger;
    this.onRemoval = onRemoval;
  }

  /** Admits no more than so many from now on. */
  void limitTo(int count) {
    maxHelpers = Math.min(maxHelpers, count);
  }

  List<RecruitedHelper> all() {
    return List.copyOf(helpers.values());
  }

  List<RecruitedHelper> training() {
    return helpers.values().stream().filter(helper -> helper.openTasks() > 0).toList();
  }

  Optional<RecruitedHelper> find(String worker) {
    return Optional.ofNullable(helpers.get(worker));
  }

  /** Recruits the worker, unless the run has enough helpers or the worker's backoff is not over. */
  Optional<RecruitedHelper> accept(HelperMessage.Available offer, long now) {
    String worker = offer.worker();
    // Such a helper has restarted.
    if (!offer.ready() && find(worker).filter(RecruitedHelper::hasReplica).isPresent()) {
      remove(worker);
    }
    if (!helpers.containsKey(worker) && !mayJoin(worker, now)) {
      return Optional.empty();
    }
    ledger.register(worker);
    invited.add(worker);
    RecruitedHelper helper = helpers.computeIfAbsent(worker, id -> new RecruitedHelper(id, now));
    helper.heard(offer.holding(), now);
    return Optional.of(helper);
  }

  private boolean mayJoin(String worker, long now) {
    if (helpers.size() >= maxHelpers) {
      ledger.recordRelease(
          worker,
          maxHelpers == 0 ? HelperReleaseReason.SHORT_RUN : HelperReleaseReason.ENOUGH_COMPUTERS);
      dismiss(worker);
      return false;
    }
    HelperReleaseBackoff backoff = backoffs.get(worker);
    return backoff == null || backoff.isOver(now);
  }

  /** Call it only when all messages are read, because the owner itself may have been suspended. */
  void removeSilent(long now) {
    for (RecruitedHelper helper : all()) {
      if (helper.isLate(now)) {
        release(helper.worker(), HelperReleaseReason.LATE, now);
      } else if (helper.openTasks() == 0 && helper.silentNanos(now) > SILENCE_NANOS) {
        remove(helper.worker());
      }
    }
  }

  /**
   * Stops using a helper until its backoff is over. It is then recruited and measured again,
   * because links and loads change. After a failure it keeps its data, so that it can return
   * quickly.
   */
  void release(String worker, HelperReleaseReason reason, long now) {
    remove(worker);
    backoffs.put(worker, HelperReleaseBackoff.after(backoffs.get(worker), reason, now));
    if (!reason.isFailure()) {
      dismiss(worker);
    }
    ledger.recordRelease(worker, reason);
  }

  void dismissAll() {
    List.copyOf(invited).forEach(this::dismiss);
    all().forEach(helper -> remove(helper.worker()));
  }

  private void dismiss(String worker) {
    if (invited.remove(worker)) {
      connection.send(worker, new HelperMessage.UnloadDataset());
    }
  }

  void remove(String worker) {
    RecruitedHelper removed = helpers.remove(worker);
    if (removed != null) {
      removed.reset();
      onRemoval.accept(worker);
    }
  }
}
