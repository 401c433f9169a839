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
  private static final long LOST_TRIAL = Duration.ofSeconds(10).toNanos();

  private final HelpersConnection connection;
  private final int most;
  private final int window;
  private final WorkLedger ledger;
  private final LongSupplier nanoTime;
  private final Map<String, RecruitedHelper> helpers = new TreeMap<>();
  private final Map<String, HelperReleaseBackoff> pauses = new HashMap<>();
  private final Set<String> prepared = new HashSet<>();
  private long lastRead;
  private long reads;
  private long quickestRead = Long.MAX_VALUE;

  /** See {@link BatchingConfig#shuffleWindow} for the window. */
  AdaptiveHelperRoster(
      HelpersConnection connection,
      int most,
      int window,
      WorkLedger ledger,
      LongSupplier nanoTime) {
    this.connection = connection;
    this.most = most;
    this.window = window;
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
    boolean expected = helpers.values().stream().anyMatch(RecruitedHelper::expectsResultSoon);
    double interval = (expected ? 25.0 : 200.0) * Math.max(1_000_000, quickestRead);
    if (quickestRead == Long.MAX_VALUE
        || nanoTime.getAsLong() - lastRead >= Math.min(interval, 2e9)) {
      readMessages();
      all().stream()
          .filter(helper -> helper.hasTrialTimedOut(lastRead))
          .forEach(helper -> remove(helper.worker()));
    }
  }

  /** For short times in which helpers wait for it. */
  void readMessagesIfCheap() {
    if (nanoTime.getAsLong() - lastRead > 10.0 * quickestRead) {
      readMessages();
    }
  }

  /** Reads the messages that have arrived. */
  void readMessages() {
    long from;
    Optional<MessageEnvelope> parcel;
    do {
      from = nanoTime.getAsLong();
      parcel = connection.receive(Duration.ZERO);
      parcel.ifPresent(arrived -> handle(arrived, lastRead));
    } while (parcel.isPresent());
    lastRead = nanoTime.getAsLong();
    // The first request may have had to connect.
    quickestRead = reads++ == 0 ? quickestRead : Math.min(quickestRead, lastRead - from);
  }

  /** Waits for one more message, after {@link #readMessages}. */
  void awaitMessage(Duration patience) {
    Optional<MessageEnvelope> parcel = connection.receive(patience);
    lastRead = nanoTime.getAsLong();
    parcel.ifPresent(arrived -> handle(arrived, lastRead));
  }

  /** It starts afresh after a pause, because links and loads change. */
  void release(String worker, HelperReleaseReason why) {
    remove(worker);
    pauses.put(worker, HelperReleaseBackoff.after(pauses.get(worker), why, nanoTime.getAsLong()));
    if (!why.isFailure()) {
      connection.send(worker, new HelperMessage.UnloadDataset());
    }
    ledger.recordRelease(worker, why);
  }

  void dismissAll() {
    prepared.forEach(worker -> connection.send(worker, new HelperMessage.UnloadDataset()));
    prepared.clear();
    all().forEach(helper -> remove(helper.worker()));
  }

  private void handle(MessageEnvelope parcel, long earliest) {
    long now = nanoTime.getAsLong();
    if (parcel.message() instanceof HelperMessage.Available offer) {
      consider(offer, now);
    } else if (parcel.message() instanceof HelperMessage.AdaptiveShardResult answer) {
      find(answer.worker())
          .ifPresent(helper -> helper.acceptResult(answer, parcel.payload(), earliest, now));
    } else if (parcel.message() instanceof HelperMessage.Left left) {
      remove(left.worker());
    }
  }

  private void consider(HelperMessage.Available offer, long now) {
    String worker = offer.worker();
    boolean lost =
        find(worker)
            .flatMap(RecruitedHelper::task)
            .filter(task -> task.trial() && lastRead - task.sentAt() > LOST_TRIAL)
            .isPresent();
    if (lost || !offer.ready()) {
      remove(worker);
    }
    HelperReleaseBackoff pause = pauses.get(worker);
    boolean surplus = helpers.size() >= most && !helpers.containsKey(worker);
    if (surplus && prepared.remove(worker)) {
      connection.send(worker, new HelperMessage.UnloadDataset());
    }
    if (surplus || (pause != null && !pause.isOver(now))) {
      return;
    }
    ledger.register(worker);
    prepared.add(worker);
    if (offer.ready()) {
      helpers.computeIfAbsent(worker, id -> new RecruitedHelper(id, now));
    } else {
      connection.send(worker, new HelperMessage.LoadDataset(window));
    }
  }

  private void remove(String worker) {
    Optional.ofNullable(helpers.remove(worker)).ifPresent(RecruitedHelper::freeReplica);
  }
}
