package io.trainyard.node.run;

/**
 * A run's position in its person's lane of the queue: by priority, then by the offset of its
 * Submitted event.
 */
public record QueuePosition(int priority, long submittedOffset)
    implements Comparable<QueuePosition> {
  @Override
  public int compareTo(QueuePosition other) {
    return priority == other.priority
        ? Long.compare(submittedOffset, other.submittedOffset)
        : Integer.compare(other.priority, priority);
  }
}
