package io.trainyard.node.service;

import org.jspecify.annotations.Nullable;

/** Live events of the cluster, as GET /logs/stream sends them. */
public interface EventStreams {

  /**
   * Opens a stream. May block briefly; events may arrive before it returns.
   *
   * @param runId the run to follow from its beginning; null for all new events of the cluster
   * @param lastEventId the {@link ServerSentEvent#id} of the last event that the client received;
   *     the stream continues after it
   * @throws io.trainyard.contract.error.TrainyardException RUN_NOT_FOUND, INVALID_EVENT_ID for an
   *     id that this stream never sent, TOO_MANY_STREAMS, KAFKA_UNAVAILABLE
   */
  Subscription subscribe(
      @Nullable String runId, @Nullable String lastEventId, Subscriber subscriber);

  /** Receives the events of a stream. Called by one thread at a time; must not block. */
  interface Subscriber {
    void onEvent(ServerSentEvent event);

    /**
     * Returns whether the subscriber accepts another event now; until then events are queued. A
     * subscriber that accepts none for too long receives a gap event and is closed.
     */
    default boolean isReady() {
      return true;
    }

    /**
     * The stream is complete: no event follows, and reconnecting is useless.
     *
     * @param why a sentence for users
     */
    void onCompleted(String why);

    /**
     * The stream was interrupted. A client that reconnects with the last event id continues here.
     *
     * @param why a sentence for users
     */
    default void onInterrupted(String why) {
      onCompleted(why);
    }
  }

  interface Subscription extends AutoCloseable {

    /** Closes the stream. Does not block; may be called repeatedly and from any thread. */
    @Override
    void close();
  }
}
