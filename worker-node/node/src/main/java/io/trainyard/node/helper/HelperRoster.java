package io.trainyard.node.helper;

import io.trainyard.node.helper.ledger.Release;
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
final class HelperRoster {
  /** Only an idle helper offers its help. If it does so this long after a trial, that was lost. */
  private static final long LOST_TRIAL = Duration.ofSeconds(10).toNanos();

  private final HelpersConnection connection;
  private final int most;
  private final int window;
  private final WorkLedger ledger;
  private final LongSupplier nanoTime;
  private final Map<String, MeasuredHelper> helpers = new TreeMap<>();
  private final Map<String, HelperPause> pauses = new HashMap<>();
  private final Set<String> prepared = new HashSet<>();
  private long lastRead;
  private long reads;
  private long quickestRead = Long.MAX_VALUE;

  /** See {@link SharedData#window} for the window. */
  HelperRoster(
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

  List<MeasuredHelper> all() {
    return List.copyOf(helpers.values());
  }

  Optional<MeasuredHelper> find(String worker) {
    return Optional.ofNullable(helpers.get(worker));
  }

  /** Each request holds up the training, so an owner that is far from Redis reads less often. */
  void readIfDue() {
    boolean expected = helpers.values().stream().anyMatch(MeasuredHelper::answersSoon);
    double interval = (expected ? 25.0 : 200.0) * Math.max(1_000_000, quickestRead);
    if (quickestRead == Long.MAX_VALUE
        || nanoTime.getAsLong() - lastRead >= Math.min(interval, 2e9)) {
      read();
      all().stream()
          .filter(helper -> helper.isSilent(lastRead))
          .forEach(helper -> remove(helper.worker()));
    }
  }

  /** For short times in which helpers wait for it. */
  void readIfCheap() {
    if (nanoTime.getAsLong() - lastRead > 10.0 * quickestRead) {
      read();
    }
  }

  /** Reads the messages that have arrived. */
  void read() {
    long from;
    Optional<Parcel> parcel;
    do {
      from = nanoTime.getAsLong();
      parcel = connection.receive(Duration.ZERO);
      parcel.ifPresent(arrived -> handle(arrived, lastRead));
    } while (parcel.isPresent());
    lastRead = nanoTime.getAsLong();
    // The first request may have had to connect.
    quickestRead = reads++ == 0 ? quickestRead : Math.min(quickestRead, lastRead - from);
  }

  /** Waits for one more message, after {@link #read}. */
  void await(Duration patience) {
    Optional<Parcel> parcel = connection.receive(patience);
    lastRead = nanoTime.getAsLong();
    parcel.ifPresent(arrived -> handle(arrived, lastRead));
  }

  /** It starts afresh after a pause, because links and loads change. */
  void release(String worker, Release why) {
    remove(worker);
    pauses.put(worker, HelperPause.after(pauses.get(worker), why, nanoTime.getAsLong()));
    if (!why.isFailure()) {
      connection.send(worker, new HelperMessage.Rest());
    }
    ledger.release(worker, why);
  }

  void dismissAll() {
    prepared.forEach(worker -> connection.send(worker, new HelperMessage.Rest()));
    prepared.clear();
    all().forEach(helper -> remove(helper.worker()));
  }

  private void handle(Parcel parcel, long earliest) {
    long now = nanoTime.getAsLong();
    if (parcel.message() instanceof HelperMessage.Available offer) {
      consider(offer, now);
    } else if (parcel.message() instanceof HelperMessage.Changed answer) {
      find(answer.worker())
          .ifPresent(helper -> helper.answered(answer, parcel.payload(), earliest, now));
    } else if (parcel.message() instanceof HelperMessage.Left left) {
      remove(left.worker());
    }
  }

  private void consider(HelperMessage.Available offer, long now) {
    String worker = offer.worker();
    boolean lost =
        find(worker)
            .flatMap(MeasuredHelper::task)
            .filter(task -> task.trial() && lastRead - task.sent() > LOST_TRIAL)
            .isPresent();
    if (lost || !offer.ready()) {
      remove(worker);
    }
    HelperPause pause = pauses.get(worker);
    boolean surplus = helpers.size() >= most && !helpers.containsKey(worker);
    if (surplus && prepared.remove(worker)) {
      connection.send(worker, new HelperMessage.Rest());
    }
    if (surplus || (pause != null && !pause.isOver(now))) {
      return;
    }
    ledger.meet(worker);
    prepared.add(worker);
    if (offer.ready()) {
      helpers.computeIfAbsent(worker, id -> new MeasuredHelper(id, now));
    } else {
      connection.send(worker, new HelperMessage.Prepare(window));
    }
  }

  private void remove(String worker) {
    Optional.ofNullable(helpers.remove(worker)).ifPresent(MeasuredHelper::release);
  }
}
