package io.trainyard.node.live;

import io.trainyard.node.live.JournalRunStates.RunSummary;
import io.trainyard.node.live.PastEventReader.AvailableRange;
import io.trainyard.node.live.PastEventReader.SourceEvents;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads older events for a subscription that is behind, one batch at a time, until it can receive
 * new events from the broadcaster. Thread-safe, but each subscription is for one thread at a time;
 * does not catch Kafka's exceptions.
 */
record SubscriptionCatchUp(
    JournalRunStates states, RecentStateChanges recentChanges, LiveEventBroadcaster broadcaster) {

  enum Result {
    /** The subscription receives new events from now on, or has ended. */
    DONE,
    MORE,
    /** There are no events yet: the tail reader must read further first. */
    NOTHING_YET
  }

  /** Where a subscription without an event id starts; empty until the tail reader has started. */
  Optional<StreamCursor> startCursor(StreamScope scope) {
    Optional<StreamCursor> now = broadcaster.reached();
    String runId = scope.runId();
    if (now.isPresent() && runId != null) {
      now.get().set(StreamSources.JOURNAL, 0);
      states.find(runId).ifPresent(run -> moveToRunStart(scope, run, now.get()));
    }
    return now;
  }

  private static void moveToRunStart(StreamScope scope, RunSummary run, StreamCursor cursor) {
    cursor.set(StreamSources.JOURNAL, 2 * run.current().offset());
    if (run.metrics() != null && run.logs() != null) {
      cursor.set(scope.sources().get(1), run.metrics().offset());
      cursor.set(scope.sources().get(2), run.logs().offset());
    }
  }

  /** Subscribes to new events if no older ones are missing. */
  boolean joinBroadcast(LiveSubscription stream) {
    return !hasEnded(stream.scope()) && broadcaster.join(stream);
  }

  /** Moves a cursor that lies outside of Kafka's records, and reports that to the client. */
  void validateCursor(LiveSubscription stream, PastEventReader reader) {
    StreamScope scope = stream.scope();
    AvailableRange range = reader.bounds(scope.sources());
    if (isBeyondEnd(scope, stream.cursor(), range.end())) {
      String why = "The id is ahead of this cluster's records; the stream starts again.";
      startCursor(scope).ifPresent(start -> stream.reset(start, why));
    }
    validateJournalOffset(stream);
    for (int source : scope.telemetrySources()) {
      StreamCursor cursor = stream.cursor();
      long first = range.first().at(source);
      long at = cursor.at(source);
      if (at < first) {
        cursor.set(source, first);
        String json = LiveEventJson.gap(StreamSources.partition(source), at, first);
        stream.skipTo(cursor, LiveEventJson.GAP, json);
      }
    }
  }

  /** Only cluster streams report missed state changes; a run's stream gets the current state. */
  private void validateJournalOffset(LiveSubscription stream) {
    StreamCursor cursor = stream.cursor();
    long at = cursor.at(StreamSources.JOURNAL);
    long first = recentChanges.completeFrom();
    if (stream.scope().runId() == null && at < first) {
      cursor.set(StreamSources.JOURNAL, first);
      stream.skipTo(cursor, LiveEventJson.GAP, LiveEventJson.changesGap(at / 2, first / 2));
    }
  }

  private static boolean isBeyondEnd(StreamScope scope, StreamCursor cursor, StreamCursor end) {
    return cursor.at(StreamSources.JOURNAL) > 2 * end.at(StreamSources.JOURNAL)
        || scope.telemetrySources().stream().anyMatch(source -> cursor.at(source) > end.at(source));
  }

  Result readNext(LiveSubscription stream, PastEventReader reader) {
    StreamScope scope = stream.scope();
    StreamCursor from = stream.cursor();
    // Read before the end offsets, so that these include everything that an ended run has sent.
    boolean ended = hasEnded(scope);
    Optional<StreamCursor> until =
        ended ? Optional.of(reader.bounds(scope.sources()).end()) : broadcaster.reached();
    if (until.isEmpty()) {
      return Result.NOTHING_YET;
    }
    RecentStateChanges.ChangesSince since =
        recentChanges.since(scope, from.at(StreamSources.JOURNAL));
    List<LiveEvent> changes = since.complete() ? since.events() : currentState(scope, since.next());
    List<LiveEvent> last = changes.stream().filter(e -> ended && e.endsRun()).toList();
    List<LiveEvent> earlier = changes.stream().filter(e -> !last.contains(e)).toList();
    Map<Integer, SourceEvents> eventsBySource =
        reader.read(scope.telemetrySources(), from, until.get());
    long journalNext = ended ? from.at(StreamSources.JOURNAL) : since.next();
    PastEventBatch batch = PastEventBatch.merge(from, eventsBySource, earlier, journalNext);
    if (!stream.addPast(batch.events(), batch.after())) {
      return Result.MORE;
    }
    if (ended && batch.complete()) {
      last.forEach(event -> batch.after().advance(event.source(), event.next()));
      var _ = stream.addPast(last, batch.after());
      stream.finish("The run has ended.");
      return Result.DONE;
    }
    return batch.complete() && batch.events().isEmpty() ? Result.NOTHING_YET : Result.MORE;
  }

  private boolean hasEnded(StreamScope scope) {
    return scope.runId() != null && recentChanges.hasEnded(scope.runId());
  }

  /** Replaces state changes that are no longer kept by the current state. */
  private List<LiveEvent> currentState(StreamScope scope, long next) {
    String runId = scope.runId();
    if (runId == null) {
      return recentChanges.since(scope, 0).events();
    }
    return states.find(runId).map(run -> LiveEventJson.of(run.current())).orElse(List.of()).stream()
        .map(e -> e.withNext(next))
        .toList();
  }
}
