package io.trainyard.node.live;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A stream event with its position, shared by all subscriptions that show it.
 *
 * @param next the cursor's offset for this source after the event
 * @param at the broker's timestamp in milliseconds since 1970; orders past events
 * @param name null for a log line
 * @param json on one line; made when it is sent, because most events never are
 * @param endsRun whether this is the run's last event
 * @param stillCounts called again before a delayed event is sent: its attempt may have been lost
 *     since
 */
record LiveEvent(
    int source,
    long next,
    @Nullable String runId,
    long at,
    @Nullable String name,
    Supplier<String> json,
    boolean endsRun,
    BooleanSupplier stillCounts) {

  LiveEvent withNext(long other) {
    return new LiveEvent(source, other, runId, at, name, json, endsRun, stillCounts);
  }
}
