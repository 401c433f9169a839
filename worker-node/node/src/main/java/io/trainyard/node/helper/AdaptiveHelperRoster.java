package io.trainyard.node.helper;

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
import java.util.function.LongSupplier;

/**
 * The helpers of {@link AdaptiveHelperCoordinator}. It reads their messages, recruits them in
 * {@link #handleOffer}, and drops them in {@link #release}. A helper that leaves, restarts or does
 * not return a trial is removed without a backoff. Not thread-safe.
 */
final class AdaptiveHelperRoster {
  /**
   * A helper sends no offers while it trains. If an offer arrives this long after a trial was sent,
   * the trial was lost.
   */
  private static final long LOST_TRIAL_NANOS = Duration.ofSeconds(10).toNanos();

  /** The interval between two reads of messages is this many times the duration of a read. */
  private static final double INTERVAL_FACTOR = 200;

  private static final double INTERVAL_FACTOR_IF_RESULT_EXPECTED = 25;

  /** For the interval, a read counts as taking at least a millisecond. */
  private static final long MIN_READ_NANOS = 1_000_000;

  private static final double MAX_INTERVAL_NANOS = 2e9;

  private final HelpersConnection connection;
  private final int maxHelpers;
  private final int shuffleWindow;
  private final WorkLedger ledger;
  private final LongSupplier nanoTime;
  private final Map<String, RecruitedHelper> helpers = new TreeMap<>();
  private final Map<String, HelperReleaseBackoff> backoffs = new HashMap<>();

  /**
   * The workers that were recruited or told to load the dataset, and so must be told to unload it.
   */
  private final Set<String> invited = new HashSet<>();

  private long lastReadAt;
  private long readCount;
  private long fastestReadNanos = Long.MAX_VALUE;

  /**
   * @param shuffleWindow see {@link BatchingConfig#shuffleWindow}
   */
  AdaptiveHelperRoster(
      HelpersConnection connection,
      int maxHelpers,
      int shuffleWindow,
      WorkLedger ledger,
      LongSupplier nanoTime) {
    this.connection = connection;
    this.maxHelpers = maxHelpers;
    this.shuffleWindow = shuffleWindow;
    this.ledger = ledger;
    this.nanoTime = nanoTime;
  }

  List<RecruitedHelper> all() {
    return List.copyOf(helpers.values());
  }

  Optional<RecruitedHelper> find(String worker) {
    return Optional.ofNullable(helpers.get(worker));
  }

  /**
   * Reads messages at intervals, and removes helpers whose trial has timed out. Each read blocks
   * the training, so the interval grows with the latency of Redis.
   */
  void readMessagesIfDue() {
    boolean resultExpected = helpers.values().stream().anyMatch(RecruitedHelper::expectsResultSoon);
    double factor = resultExpected ? INTERVAL_FACTOR_IF_RESULT_EXPECTED : INTERVAL_FACTOR;
    double interval = factor * Math.max(MIN_READ_NANOS, fastestReadNanos);
    if (fastestReadNanos == Long.MAX_VALUE
        || nanoTime.getAsLong() - lastReadAt >= Math.min(interval, MAX_INTERVAL_NANOS)) {
      readMessages();
      all().stream()
          .filter(helper -> helper.hasTrialTimedOut(lastReadAt))
          .forEach(helper -> remove(helper.worker()));
    }
  }

  /**
   * Reads messages if that takes at most a tenth of the time. It is meant for the short spans in
   * which helpers may be waiting for the owner.
   */
  void readMessagesIfCheap() {
    if (nanoTime.getAsLong() - lastReadAt > 10.0 * fastestReadNanos) {
      readMessages();
    }
  }

  /** Reads all messages that have arrived, without waiting for more. */
  void readMessages() {
    long requestedAt;
    Optional<MessageEnvelope> envelope;
    do {
      requestedAt = nanoTime.getAsLong();
      envelope = connection.receive(Duration.ZERO);
      envelope.ifPresent(arrived -> handle(arrived, lastReadAt));
    } while (envelope.isPresent());
    lastReadAt = nanoTime.getAsLong();
    // The first read does not count, because it may have had to connect.
    fastestReadNanos =
        readCount++ == 0 ? fastestReadNanos : Math.min(fastestReadNanos, lastReadAt - requestedAt);
  }

  /**
   * Waits for one more message. Call {@link #readMessages} first, so that its arrival time is
   * known.
   */
  void awaitMessage(Duration timeout) {
    Optional<MessageEnvelope> envelope = connection.receive(timeout);
    lastReadAt = nanoTime.getAsLong();
    envelope.ifPresent(arrived -> handle(arrived, lastReadAt));
  }

  /**
   * Stops using a helper until its backoff is over. It is then recruited and measured again,
   * because links and loads change. After a failure it keeps the dataset, so that it can return
   * quickly.
   */
  void release(String worker, HelperReleaseReason reason) {
    remove(worker);
    backoffs.put(
        worker, HelperReleaseBackoff.after(backoffs.get(worker), reason, nanoTime.getAsLong()));
    if (!reason.isFailure()) {
      connection.send(worker, new HelperMessage.UnloadDataset());
    }
    ledger.recordRelease(worker, reason);
  }

  void dismissAll() {
    invited.forEach(worker -> connection.send(worker, new HelperMessage.UnloadDataset()));
    invited.clear();
    all().forEach(helper -> remove(helper.worker()));
  }

  private void handle(MessageEnvelope envelope, long earliestArrival) {
    long now = nanoTime.getAsLong();
    if (envelope.message() instanceof HelperMessage.Available offer) {
      handleOffer(offer, now);
    } else if (envelope.message() instanceof HelperMessage.AdaptiveShardResult result) {
      find(result.worker())
          .ifPresent(
              helper -> helper.acceptResult(result, envelope.payload(), earliestArrival, now));
    } else if (envelope.message() instanceof HelperMessage.Left left) {
      remove(left.worker());
    }
  }

  /**
   * Recruits the worker, unless the run has enough helpers or the worker's backoff is not over. A
   * worker that is not ready is told to load the dataset, and offers again when it has.
   */
  private void handleOffer(HelperMessage.Available offer, long now) {
    String worker = offer.worker();
    boolean trialLost =
        find(worker)
            .flatMap(RecruitedHelper::task)
            .filter(task -> task.trial() && lastReadAt - task.sentAt() > LOST_TRIAL_NANOS)
            .isPresent();
    if (trialLost || !offer.ready()) {
      remove(worker);
    }
    HelperReleaseBackoff backoff = backoffs.get(worker);
    boolean surplus = helpers.size() >= maxHelpers && !helpers.containsKey(worker);
    if (surplus && invited.remove(worker)) {
      connection.send(worker, new HelperMessage.UnloadDataset());
    }
    if (surplus || (backoff != null && !backoff.isOver(now))) {
      return;
    }
    ledger.register(worker);
    invited.add(worker);
    if (offer.ready()) {
      helpers.computeIfAbsent(worker, id -> new RecruitedHelper(id, now));
    } else {
      connection.send(worker, new HelperMessage.LoadDataset(shuffleWindow));
    }
  }

  private void remove(String worker) {
    Optional.ofNullable(helpers.remove(worker)).ifPresent(RecruitedHelper::freeReplica);
  }
}
