package io.trainyard.node.script.ranks;

import static io.trainyard.node.script.ranks.BrokenExchangeException.require;

import io.trainyard.node.service.RankHub;
import io.trainyard.node.service.RankHub.Outlet;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The hub's side of its line to one rank. The line outlasts its connections: a piece that comes
 * twice counts once, and an answer is kept until the rank confirms it. Not thread-safe.
 */
final class RankLine {
  private static final long REFUSAL = -1;

  private final Deque<List<byte[]>> unconfirmed = new ArrayDeque<>();
  private @Nullable Outlet outlet;
  private @Nullable String process;
  private long pieces;
  private long confirmed;
  private Piece.Times times = Piece.Times.NONE;

  void connect(RankHub.Hello hello, Outlet toRank) {
    if (!hello.process().equals(process)) {
      // A shell script may run one Python after the other.
      if (outlet != null || openPieces() > unconfirmed.size()) {
        throw new BrokenExchangeException("A second process claims to be this rank.");
      }
      process = hello.process();
      pieces = confirmed = 0;
      unconfirmed.clear();
    }
    close();
    outlet = toRank;
    confirm(hello.received());
    unconfirmed.forEach(answer -> answer.forEach(toRank::write));
  }

  boolean uses(Outlet toRank) {
    return toRank.equals(outlet);
  }

  boolean hasJoined() {
    return process != null;
  }

  /** Returns false if the piece has come before. */
  boolean accept(Piece piece) {
    confirm(piece.received());
    require(piece.number() <= pieces + 1, "a piece is missing");
    if (piece.number() <= pieces) {
      return false;
    }
    pieces++;
    times = piece.times();
    return true;
  }

  private void confirm(long received) {
    require(received <= confirmed + unconfirmed.size(), "it confirms an answer that was not sent");
    for (; confirmed < received; confirmed++) {
      unconfirmed.removeFirst();
    }
  }

  /** The hub holds data for each of these. */
  long openPieces() {
    return pieces - confirmed;
  }

  Piece.Times times() {
    return times;
  }

  void answer(long number, List<byte[]> parts) {
    List<byte[]> answer = message(number, parts);
    unconfirmed.add(answer);
    if (outlet != null) {
      answer.forEach(outlet::write);
    }
  }

  /** Ends the rank with this sentence. */
  static void refuse(Outlet toRank, String sentence) {
    message(REFUSAL, List.of(sentence.getBytes(StandardCharsets.UTF_8))).forEach(toRank::write);
    toRank.close();
  }

  void refuse(String sentence) {
    Outlet last = outlet;
    outlet = null;
    unconfirmed.clear();
    if (last != null) {
      refuse(last, sentence);
    }
  }

  void close() {
    Outlet last = outlet;
    outlet = null;
    if (last != null) {
      last.close();
    }
  }

  private static List<byte[]> message(long number, List<byte[]> parts) {
    ByteBuffer head =
        ByteBuffer.allocate(Long.BYTES + Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    head.putLong(number).putInt(parts.stream().mapToInt(part -> part.length).sum());
    return Stream.concat(Stream.of(head.array()), parts.stream().filter(part -> part.length > 0))
        .toList();
  }
}
