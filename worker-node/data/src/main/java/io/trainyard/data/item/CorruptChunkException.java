package io.trainyard.data.item;

/** A chunk's bytes contradict its dataset. The network never trains on such a chunk. */
public final class CorruptChunkException extends RuntimeException {
  public CorruptChunkException(String message) {
    super(message);
  }
}
