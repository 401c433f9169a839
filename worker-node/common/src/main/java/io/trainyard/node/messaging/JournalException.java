package io.trainyard.node.messaging;

/** Kafka did not acknowledge an append in time; the event may or may not have been written. */
public final class JournalException extends RuntimeException {
  public JournalException(String message, Throwable cause) {
    super(message, cause);
  }
}
