package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.internal.text.EventText;
import io.trainyard.contract.internal.text.Sentences;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The newest events of people, which also go to the master's log. Thread-safe. */
final class ActionLog {
  static final int MAX_EVENTS = 5_000;

  private static final Logger LOG = LoggerFactory.getLogger("events");

  private final EventText text;
  private final HistoryFile<ClusterEvent> file;
  private final Deque<ClusterEvent> events;

  /** The people who have not joined since their last invitation. */
  private final Set<String> awaited = new HashSet<>();

  ActionLog(ZoneId zone, Path path) {
    this.text = new EventText(Sentences.PLAIN, zone);
    this.file = new HistoryFile<>(path, ClusterEvent.class);
    this.events = new ArrayDeque<>(file.read());
    events.forEach(this::noteInvitation);
  }

  private void noteInvitation(ClusterEvent event) {
    awaited.remove(event.person());
    if (event.code().equals(ClusterEvent.Code.PERSON_INVITED.name())) {
      awaited.add(event.subject().toLowerCase(Locale.ROOT));
    }
  }

  /** Of all the requests of a person, only the first after an invitation is a joining. */
  synchronized void add(ClusterEvent.Code code, String person, String subject, Instant now) {
    if (code == ClusterEvent.Code.PERSON_JOINED && !awaited.contains(person)) {
      return;
    }
    String sentence = text.of(new ClusterEvent(code.name(), subject, now, now, "", person));
    ClusterEvent event = new ClusterEvent(code.name(), subject, now, now, sentence, person);
    events.addLast(event);
    noteInvitation(event);
    while (events.size() > MAX_EVENTS) {
      events.removeFirst();
    }
    file.append(event);
    LOG.info("{}", sentence);
  }

  /** Returns the newest first. */
  synchronized List<ClusterEvent> since(Instant time) {
    List<ClusterEvent> found =
        new ArrayList<>(events.stream().filter(event -> !event.since().isBefore(time)).toList());
    Collections.reverse(found);
    return found;
  }

  synchronized void save() {
    var _ = file.save(() -> List.copyOf(events));
  }
}
