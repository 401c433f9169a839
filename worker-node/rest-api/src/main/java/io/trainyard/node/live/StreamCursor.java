package io.trainyard.node.live;

/**
 * The position of an event stream: the next offset to read from each source. The journal counts in
 * half offsets, because one journal event may cause two stream events (a state and its result), and
 * a stream can break off between them. Not thread-safe.
 */
final class StreamCursor {
  private final long[] next;

  private StreamCursor(long[] next) {
    this.next = next;
  }

  static StreamCursor zero() {
    return new StreamCursor(new long[StreamSources.COUNT]);
  }

  static StreamCursor of(long[] next) {
    return new StreamCursor(next.clone());
  }

  StreamCursor copy() {
    return of(next);
  }

  long at(int source) {
    return next[source];
  }

  void set(int source, long offset) {
    next[source] = offset;
  }

  void advance(int source, long offset) {
    next[source] = Math.max(next[source], offset);
  }
}
