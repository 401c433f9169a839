package io.trainyard.node.script.ranks;

import io.trainyard.contract.codec.Words;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A part of what one rank gives to a collective call. docs/contribute/ranks.md has its format.
 *
 * @param number counts the pieces of its process from 1
 * @param received how many answers that process has got
 */
@SuppressWarnings("ArrayRecordComponent") // Pieces are never compared.
record Piece(long number, long received, Meeting meeting, Times times, byte[] data) {
  static final int MAX_BYTES = 128 * 1024;
  private static final int WHAT_BYTES = 58;
  private static final int HEAD_BYTES = 3 * 8 + 2 * 4 + 2 + WHAT_BYTES + 2 * 8 + 4;

  /**
   * What all members of a call must agree on.
   *
   * @param members a bit for each rank that takes part
   * @param readers those of them that get the result
   * @param reduction null if each reader gets the data of the other members
   * @param what the call in words, with the size and the type of its tensor
   */
  record Meeting(
      long channel, int members, int readers, @Nullable Reduction reduction, String what) {}

  /** For how long a rank has trained, and how much of that it has waited for answers. */
  record Times(long trainedMicros, long blockedMicros) {
    static final Times NONE = new Times(0, 0);
  }

  /** Cuts the bytes of one connection into pieces. For one thread. */
  static final class Reader {
    private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final Consumer<Piece> complete;
    private @Nullable Piece begun;
    private int filled;

    Reader(Consumer<Piece> complete) {
      this.complete = complete;
    }

    /** Throws {@link BrokenExchangeException} for what no rank may send. */
    void read(ByteBuffer bytes) {
      while (bytes.hasRemaining()) {
        if (begun == null) {
          int count = Math.min(head.remaining(), bytes.remaining());
          head.put(bytes.slice(bytes.position(), count));
          bytes.position(bytes.position() + count);
          begun = head.hasRemaining() ? null : parse(head.flip());
        }
        if (begun != null) {
          fill(begun, bytes);
        }
      }
    }

    private void fill(Piece piece, ByteBuffer bytes) {
      int count = Math.min(piece.data().length - filled, bytes.remaining());
      bytes.get(piece.data(), filled, count);
      filled += count;
      if (filled == piece.data().length) {
        begun = null;
        filled = 0;
        head.clear();
        complete.accept(piece);
      }
    }
  }

  private static Piece parse(ByteBuffer head) {
    long number = head.getLong();
    long received = head.getLong();
    Meeting meeting =
        new Meeting(
            head.getLong(),
            head.getInt(),
            head.getInt(),
            Reduction.of(head.get(), head.get()),
            text(head));
    Times times = new Times(head.getLong(), head.getLong());
    int size = head.getInt();
    BrokenExchangeException.require(size >= 0 && size <= MAX_BYTES, "a piece has more than 128 kB");
    return new Piece(number, received, meeting, times, new byte[size]);
  }

  private static String text(ByteBuffer head) {
    byte[] padded = new byte[WHAT_BYTES];
    head.get(padded);
    return Words.printable(new String(padded, StandardCharsets.UTF_8).trim());
  }
}
