package io.trainyard.node.master;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.journal.JournalEvent.SearchEvent;
import io.trainyard.node.messaging.Journal;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends the master's decisions to the journal, one at a time for each run or search: the next
 * decision needs the result of the last one. Safe for use by any thread.
 */
public final class DecisionAppender {
  private static final Logger LOG = LoggerFactory.getLogger(DecisionAppender.class);

  private final Journal journal;
  private final Map<String, JournalEvent> pending = new ConcurrentHashMap<>();

  DecisionAppender(Journal journal) {
    this.journal = journal;
  }

  public boolean isPending(String id) {
    return pending.containsKey(id);
  }

  /** Returns the event of a run or search that is on its way to the journal. */
  public Optional<JournalEvent> pending(String id) {
    return Optional.ofNullable(pending.get(id));
  }

  public void append(JournalEvent event) {
    append(event, offset -> {});
  }

  /**
   * Appends the event unless another event of the run or search is pending.
   *
   * @param onCounted receives the event's offset once the journal has confirmed that it counts
   */
  public void append(JournalEvent event, LongConsumer onCounted) {
    String id = idOf(event);
    if (pending.putIfAbsent(id, event) != null) {
      return;
    }
    var _ =
        journal
            .append(event)
            .whenComplete((applied, failure) -> {
              pending.remove(id);
              if (failure != null) {
                LOG.atWarn()
                    .addKeyValue(event instanceof SearchEvent ? "searchId" : "runId", id)
                    .log(
                        "{} was not appended: {}",
                        event.getClass().getSimpleName(),
                        failure.getMessage());
              } else if (applied.decision().counted()) {
                onCounted.accept(applied.offset());
              }
            });
  }

  private static String idOf(JournalEvent event) {
    return event instanceof SearchEvent ofSearch ? ofSearch.searchId() : ((RunEvent) event).runId();
  }
}
