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
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The newest events of people, which also go to the master's log. Thread-safe. */
final class ActionLog {
  static final int MAX_EVENTS = 5_000;

  private static final Logger LOG = LoggerFactory.getLogger("events");

  private final EventText text;
  private final HistoryFile<ClusterEvent> file;
  private final Deque<ClusterEvent> events;

  ActionLog(ZoneId zone, Path path) {
    this.text = new EventText(Sentences.PLAIN, zone);
    this.file = new HistoryFile<>(path, ClusterEvent.class);
    this.events = new ArrayDeque<>(file.read());
  }

  synchronized void add(ClusterEvent.Code code, String person, String subject, Instant now) {
    String sentence = text.of(new ClusterEvent(code.name(), subject, now, now, "", person));
    ClusterEvent event = new ClusterEvent(code.name(), subject, now, now, sentence, person);
    events.addLast(event);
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
    var unused = file.save(() -> List.copyOf(events));
  }
}
