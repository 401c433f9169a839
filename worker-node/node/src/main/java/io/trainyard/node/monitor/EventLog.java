package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.internal.text.EventText;
import io.trainyard.contract.internal.text.Sentences;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The latest events of the cluster, which also go to the master's log. Thread-safe. */
final class EventLog {
  static final int MAX_EVENTS = 200;
  private static final Logger LOG = LoggerFactory.getLogger("events");

  private final EventText text;
  private final List<ClusterEvent> events = new ArrayList<>();

  EventLog(ZoneId zone) {
    this.text = new EventText(Sentences.PLAIN, zone);
  }

  /** Adds an event, or replaces the one that began at the same time. */
  synchronized void put(
      ClusterEvent.Code code, String subject, Instant since, @Nullable Instant until) {
    String sentence = text.of(new ClusterEvent(code.name(), subject, since, until, ""));
    ClusterEvent event = new ClusterEvent(code.name(), subject, since, until, sentence);
    if (!events.contains(event)) {
      events.removeIf(old -> is(old, code, subject) && old.since().equals(since));
      events.add(event);
      events.sort(
          Comparator.comparing(ClusterEvent::isAlert)
              .thenComparing(ClusterEvent::since)
              .reversed());
      events.subList(Math.min(MAX_EVENTS, events.size()), events.size()).clear();
      if (events.contains(event)) {
        LOG.atLevel(event.isAlert() ? Level.WARN : Level.INFO).log("{}", sentence);
      }
    }
  }

  /** Does nothing while this alert lasts. */
  synchronized void begin(ClusterEvent.Code code, String subject, Instant since) {
    if (alert(code, subject).isEmpty()) {
      put(code, subject, since, null);
    }
  }

  synchronized void end(ClusterEvent.Code code, String subject, Instant now) {
    alert(code, subject).ifPresent(open -> put(code, subject, open.since(), now));
  }

  /** Takes back an alert that will never end, and returns when it began. */
  synchronized Optional<Instant> withdraw(ClusterEvent.Code code, String subject) {
    Optional<ClusterEvent> open = alert(code, subject);
    open.ifPresent(events::remove);
    return open.map(ClusterEvent::since);
  }

  private Optional<ClusterEvent> alert(ClusterEvent.Code code, String subject) {
    return events.stream().filter(event -> event.isAlert() && is(event, code, subject)).findFirst();
  }

  private static boolean is(ClusterEvent event, ClusterEvent.Code code, String subject) {
    return event.code().equals(code.name()) && event.subject().equals(subject);
  }

  synchronized EventList list() {
    return new EventList(events);
  }
}
