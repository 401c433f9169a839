package io.trainyard.node.helper;

import static io.trainyard.engine.archive.FloatArray.BLOCK;

import io.trainyard.engine.train.parallel.HelperWorkers.ParameterSink;
import io.trainyard.store.cache.WorkerExchange;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An array of floats in Redis. It is stored in pieces, so that the heap holds only a few of them at
 * a time.
 *
 * @param prefix the start of the pieces' keys
 * @param length the number of floats
 */
public record ExchangeArray(String prefix, int length) {

  /**
   * Pieces of 260 kB stay in the processor's cache, and Netty and Redis reuse their buffers for
   * them. Each large piece needs newly allocated memory.
   */
  private static final int SMALL_PIECE_FLOATS = 65_000;

  private static final int LARGE_PIECE_FLOATS = 1_000_000;

  /**
   * Longer arrays use large pieces. Redis evicts the oldest of a few random keys, and among many
   * small pieces it would rarely find an old key.
   */
  private static final int MAX_SMALL_PIECES = 32;

  private static final int MAX_FLOATS_IN_FLIGHT = 4 * LARGE_PIECE_FLOATS;

  public Stream<String> keys() {
    return IntStream.range(0, pieceCount()).mapToObj(this::key);
  }

  /** Returns every key that an array of this length or a shorter one can have. */
  Stream<String> possibleKeys() {
    return IntStream.range(0, Math.max(pieceCount(), MAX_SMALL_PIECES)).mapToObj(this::key);
  }

  /** Copies {@code length} floats, starting at {@code from}, to the start of the destination. */
  @FunctionalInterface
  public interface Source {
    void get(int from, float[] destination, int length);
  }

  public void store(WorkerExchange exchange, Source values) {
    float[] block = new float[BLOCK];
    for (int piece = 0; piece < pieceCount(); piece++) {
      byte[] bytes = new byte[bytesOf(piece)];
      for (FloatBuffer floats = floats(bytes); floats.hasRemaining(); ) {
        int count = Math.min(BLOCK, floats.remaining());
        values.get(piece * pieceLength() + floats.position(), block, count);
        floats.put(block, 0, count);
      }
      exchange.put(key(piece), bytes);
      if ((piece + 1) % (MAX_FLOATS_IN_FLIGHT / pieceLength()) == 0) {
        // This read returns only after the queued pieces are stored, so they cannot pile up in
        // memory.
        var _ = exchange.get(prefix);
      }
    }
  }

  /**
   * Passes the floats to the destination in order, and returns false as soon as a piece is missing.
   */
  public boolean fetch(WorkerExchange exchange, ParameterSink destination) {
    float[] block = new float[BLOCK];
    for (int piece = 0; piece < pieceCount(); piece++) {
      Optional<byte[]> bytes = exchange.get(key(piece));
      if (bytes.isEmpty() || bytes.get().length != bytesOf(piece)) {
        return false;
      }
      for (FloatBuffer floats = floats(bytes.get()); floats.hasRemaining(); ) {
        int offset = piece * pieceLength() + floats.position();
        int count = Math.min(BLOCK, floats.remaining());
        floats.get(block, 0, count);
        destination.accept(offset, block, count);
      }
    }
    return true;
  }

  static void delete(WorkerExchange exchange, Stream<ExchangeArray> arrays) {
    exchange.delete(arrays.flatMap(ExchangeArray::keys).toArray(String[]::new));
  }

  private int pieceLength() {
    return length <= MAX_SMALL_PIECES * SMALL_PIECE_FLOATS
        ? SMALL_PIECE_FLOATS
        : LARGE_PIECE_FLOATS;
  }

  private int pieceCount() {
    return (length + pieceLength() - 1) / pieceLength();
  }

  private int bytesOf(int piece) {
    return Float.BYTES * Math.min(pieceLength(), length - piece * pieceLength());
  }

  private String key(int piece) {
    return prefix + piece;
  }

  private static FloatBuffer floats(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer();
  }
}
