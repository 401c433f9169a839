package io.trainyard.store.cassandra;

import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.SlowStoreRetry;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes the parts of one blob, a few at a time. It sends no further part while an earlier one is
 * repeated or after one has failed: Cassandra still holds a write that has timed out. Blocking; for
 * one thread.
 */
final class PartWriter {
  private final BiFunction<Integer, ByteBuffer, CompletionStage<Boolean>> send;
  private final int window;
  private final SlowStoreRetry retry;
  private final Queue<Sent> unconfirmed = new ArrayDeque<>();
  private int parts;
  private boolean quorum = true;

  /** A zip stream that is closed after a failure writes on, and must not wait again. */
  private @Nullable RuntimeException failure;

  private record Sent(int part, ByteBuffer bytes, CompletionStage<Boolean> answer) {}

  /**
   * @param send starts to write a part; its result tells whether a quorum has it
   * @param window the largest number of unconfirmed parts
   */
  PartWriter(
      BiFunction<Integer, ByteBuffer, CompletionStage<Boolean>> send,
      int window,
      SlowStoreRetry retry) {
    this.send = send;
    this.window = window;
    this.retry = retry;
  }

  void add(ByteBuffer bytes) {
    if (unconfirmed.size() == window) {
      confirmOldest();
    }
    unconfirmed.add(new Sent(parts, bytes, send.apply(parts, bytes)));
    parts++;
  }

  /** Waits for all parts; returns true if a quorum has each of them. */
  boolean finish() {
    while (!unconfirmed.isEmpty()) {
      confirmOldest();
    }
    return quorum;
  }

  private void confirmOldest() {
    if (failure != null) {
      throw new IllegalStateException("an earlier part has failed", failure);
    }
    Sent sent = unconfirmed.element();
    try {
      quorum &=
          retry.call(
              () -> CassandraSession.await(sent.answer()),
              () -> CassandraSession.await(send.apply(sent.part(), sent.bytes())));
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    }
    unconfirmed.remove();
  }
}
