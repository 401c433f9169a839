package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.internal.text.EventText;
import io.trainyard.contract.internal.text.Sentences;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The events of the last 30 days, which also go to the master's log. Thread-safe. */
final class EventLog {
  static final int MAX_EVENTS = 1_000;

  /** Alerts first, and otherwise the newest first. */
  static final Comparator<ClusterEvent> ORDER =
      Comparator.comparing(ClusterEvent::isAlert).thenComparing(ClusterEvent::since).reversed();

  private static final Logger LOG = LoggerFactory.getLogger("events");

  private final EventText text;
  private final HistoryFile<Stored> file;
  private final List<ClusterEvent> events = new ArrayList<>();
  private final Set<String> computers = new TreeSet<>();

  /** The alerts from before the restart, until their problem is seen again. */
  private final Set<ClusterEvent> unconfirmed = new HashSet<>();

  private final Instant stopped;
  private Instant oldest = Instant.EPOCH;
  private Duration steady = Duration.ZERO;

  /** The only line of the file. The computers are those that have connected and not left. */
  record Stored(List<ClusterEvent> events, Set<String> computers) {
    Stored {
      events = List.copyOf(events);
      computers = Set.copyOf(computers);
    }
  }

  /**
   * @param stopped when the master last looked at the cluster before this start
   */
  EventLog(ZoneId zone, Path path, Instant stopped) {
    this.text = new EventText(Sentences.PLAIN, zone);
    this.file = new HistoryFile<>(path, Stored.class);
    this.stopped = stopped;
    for (Stored stored : file.read()) {
      stored.events().forEach(e -> events.add(worded(e.code(), e.subject(), e.since(), e.until())));
      computers.addAll(stored.computers());
    }
    events.stream().filter(ClusterEvent::isAlert).forEach(unconfirmed::add);
  }

  private ClusterEvent worded(String code, String subject, Instant since, @Nullable Instant until) {
    String sentence = text.of(new ClusterEvent(code, subject, since, until, code, null));
    return new ClusterEvent(code, subject, since, until, sentence, null);
  }

  /** Adds an event, or replaces the one that began at the same time. */
  synchronized void put(
      ClusterEvent.Code code, String subject, Instant since, @Nullable Instant until) {
    put(worded(code.name(), subject, since, until));
  }

  private void put(ClusterEvent event) {
    unconfirmed.remove(event);
    if (!events.contains(event) && lastsUntil(event, oldest)) {

      events.removeIf(
          old -> is(old, event.code(), event.subject()) && old.since().equals(event.since()));
      unconfirmed.removeIf(open -> !events.contains(open));
      events.add(event);
      events.sort(ORDER);
      events.subList(Math.min(MAX_EVENTS, events.size()), events.size()).clear();
      if (events.contains(event)) {
        file.outdate();
        LOG.atLevel(event.isAlert() ? Level.WARN : Level.INFO).log("{}", event.sentence());
      }
    }
  }

  /** Adds nothing while this alert lasts. */
  synchronized void begin(ClusterEvent.Code code, String subject, Instant since) {
    alert(code, subject)
        .ifPresentOrElse(unconfirmed::remove, () -> put(code, subject, since, null));
  }

  synchronized void end(ClusterEvent.Code code, String subject, Instant now) {
    alert(code, subject).ifPresent(open -> end(open, unconfirmed.contains(open) ? stopped : now));
  }

  private void end(ClusterEvent open, Instant until) {
    Instant after = until.isAfter(open.since()) ? until : open.since().plusSeconds(1);
    put(worded(open.code(), open.subject(), open.since(), after));
  }

  /** Ends the alerts whose problem went away while the master was off, when it last saw them. */
  synchronized void endUnconfirmed() {
    // A computer that is still cut off cannot be seen.
    unconfirmed.removeIf(open -> open.code().equals(ClusterEvent.Code.COMPUTER_LOST.name()));
    List.copyOf(unconfirmed).forEach(open -> end(open, stopped));
  }

  /** Adds nothing for a computer that has not left since it connected. */
  synchronized void connect(String computer, Instant now) {
    if (computers.add(computer)) {
      put(ClusterEvent.Code.COMPUTER_CONNECTED, computer, now, now);
    }
  }

  /**
   * A computer that was cut off has left when that alert began, which is taken back.
   *
   * @param now null if the computer has not been seen since the restart
   */
  synchronized void leave(String computer, @Nullable Instant now) {
    Optional<ClusterEvent> lost = alert(ClusterEvent.Code.COMPUTER_LOST, computer);
    lost.ifPresent(events::remove);
    computers.remove(computer);
    file.outdate();
    Instant gone = lost.map(ClusterEvent::since).orElse(now == null ? stopped : now);
    put(ClusterEvent.Code.COMPUTER_LEFT, computer, gone, gone);
  }

  synchronized Set<String> computers() {
    return Set.copyOf(computers);
  }

  synchronized Optional<ClusterEvent> alert(ClusterEvent.Code code, String subject) {
    return events.stream().filter(e -> e.isAlert() && is(e, code.name(), subject)).findFirst();
  }

  private static boolean is(ClusterEvent event, String code, String subject) {
    return event.code().equals(code) && event.subject().equals(subject);
  }

  private static boolean lastsUntil(ClusterEvent event, Instant time) {
    return event.until() == null || !event.until().isBefore(time);
  }

  /** Hides old events at once, and deletes them when the clock has run without a jump. */
  synchronized void forgetOld(Instant now) {
    Instant before = oldest;
    oldest = now.minus(Duration.ofHours(EventList.MAX_HOURS));
    Duration pause = Duration.between(before, oldest);
    steady = pause.abs().toMinutes() > 0 ? Duration.ZERO : steady.plus(pause);
    if (steady.compareTo(LoadRecorder.PROBATION) >= 0
        && events.removeIf(event -> !lastsUntil(event, oldest))) {
      file.outdate();
    }
  }

  synchronized void save() {
    var _ = file.save(() -> List.of(new Stored(events, computers)));
  }

  synchronized EventList list() {
    return new EventList(since(oldest).stream().limit(EventList.LATEST_EVENTS).toList());
  }

  synchronized List<ClusterEvent> since(Instant time) {
    return events.stream().filter(event -> lastsUntil(event, time)).toList();
  }
}
