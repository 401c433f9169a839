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

/** Reads the messages of an attempt's helpers, and admits and releases them. Not thread-safe. */
final class AdaptiveHelperRoster {
  /** Only an idle helper offers its help. If it does so this long after a trial, that was lost. */
  private static final long LOST_TRIAL_NANOS = Duration.ofSeconds(10).toNanos();

  private final HelpersConnection connection;
  private final int maxHelpers;
  private final int shuffleWindow;
  private final WorkLedger ledger;
  private final LongSupplier nanoTime;
  private final Map<String, RecruitedHelper> helpers = new TreeMap<>();
  private final Map<String, HelperReleaseBackoff> backoffs = new HashMap<>();
  private final Set<String> invited = new HashSet<>();
  private long lastReadAt;
  private long readCount;
  private long fastestReadNanos = Long.MAX_VALUE;

  /** See {@link BatchingConfig#shuffleWindow} for the window. */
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

  /** Each request holds up the training, so an owner that is far from Redis reads less often. */
  void readMessagesIfDue() {
    boolean resultExpected = helpers.values().stream().anyMatch(RecruitedHelper::expectsResultSoon);
    double interval = (resultExpected ? 25.0 : 200.0) * Math.max(1_000_000, fastestReadNanos);
    if (fastestReadNanos == Long.MAX_VALUE
        || nanoTime.getAsLong() - lastReadAt >= Math.min(interval, 2e9)) {
      readMessages();
      all().stream()
          .filter(helper -> helper.hasTrialTimedOut(lastReadAt))
          .forEach(helper -> remove(helper.worker()));
    }
  }

  /** For short times in which helpers wait for it. */
  void readMessagesIfCheap() {
    if (nanoTime.getAsLong() - lastReadAt > 10.0 * fastestReadNanos) {
      readMessages();
    }
  }

  /** Reads the messages that have arrived. */
  void readMessages() {
    long requestedAt;
    Optional<MessageEnvelope> envelope;
    do {
      requestedAt = nanoTime.getAsLong();
      envelope = connection.receive(Duration.ZERO);
      envelope.ifPresent(arrived -> handle(arrived, lastReadAt));
    } while (envelope.isPresent());
    lastReadAt = nanoTime.getAsLong();
    // The first request may have had to connect.
    fastestReadNanos =
        readCount++ == 0 ? fastestReadNanos : Math.min(fastestReadNanos, lastReadAt - requestedAt);
  }

  /** Waits for one more message, after {@link #readMessages}. */
  void awaitMessage(Duration timeout) {
    Optional<MessageEnvelope> envelope = connection.receive(timeout);
    lastReadAt = nanoTime.getAsLong();
    envelope.ifPresent(arrived -> handle(arrived, lastReadAt));
  }

  /** It starts afresh after a pause, because links and loads change. */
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
