package io.trainyard.node.helper;

import static io.trainyard.engine.archive.FloatArray.BLOCK;

import io.trainyard.engine.train.HelperWorkers.ParameterSink;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Floats in the exchange, in pieces, so that the heap holds only a few of them at a time.
 *
 * @param prefix of the pieces' keys
 * @param length the number of floats
 */
record StoredArray(String prefix, int length) {
  /** What a run may have in Redis at a time: 400 MB of the 512 MB that it has by default. */
  static final long MOST_FLOATS = 100_000_000;

  /** 4 MB. Redis evicts the oldest of a few random keys, and many small ones would hide the old. */
  static final int PIECE = 1_000_000;

  private static final int PIECES_IN_FLIGHT = 4;

  Stream<String> keys() {
    return IntStream.range(0, pieces()).mapToObj(this::key);
  }

  /** Copies floats from a position on to the start of an array. */
  @FunctionalInterface
  interface Source {
    void get(int from, float[] into, int length);
  }

  void store(WorkerExchange exchange, Source values) {
    float[] block = new float[BLOCK];
    for (int piece = 0; piece < pieces(); piece++) {
      byte[] bytes = new byte[bytesOf(piece)];
      for (FloatBuffer floats = floats(bytes); floats.hasRemaining(); ) {
        int count = Math.min(BLOCK, floats.remaining());
        values.get(piece * PIECE + floats.position(), block, count);
        floats.put(block, 0, count);
      }
      exchange.put(key(piece), bytes);
      if ((piece + 1) % PIECES_IN_FLIGHT == 0) {
        // Answered after the pieces have been stored, which would otherwise pile up in memory.
        var unused = exchange.get(prefix);
      }
    }
  }

  /** Passes the floats on in order; returns false as soon as a piece is missing. */
  boolean fetch(WorkerExchange exchange, ParameterSink into) {
    float[] block = new float[BLOCK];
    for (int piece = 0; piece < pieces(); piece++) {
      Optional<byte[]> bytes = exchange.get(key(piece));
      if (bytes.isEmpty() || bytes.get().length != bytesOf(piece)) {
        return false;
      }
      for (FloatBuffer floats = floats(bytes.get()); floats.hasRemaining(); ) {
        int first = piece * PIECE + floats.position();
        int count = Math.min(BLOCK, floats.remaining());
        floats.get(block, 0, count);
        into.accept(first, block, count);
      }
    }
    return true;
  }

  static void delete(WorkerExchange exchange, Stream<StoredArray> arrays) {
    exchange.delete(arrays.flatMap(StoredArray::keys).toArray(String[]::new));
  }

  private int pieces() {
    return (length + PIECE - 1) / PIECE;
  }

  private int bytesOf(int piece) {
    return Float.BYTES * Math.min(PIECE, length - piece * PIECE);
  }

  private String key(int piece) {
    return prefix + piece;
  }

  private static FloatBuffer floats(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer();
  }
}
