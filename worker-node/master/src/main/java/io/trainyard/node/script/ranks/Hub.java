package io.trainyard.node.script.ranks;

import static io.trainyard.node.script.ranks.BrokenExchangeException.require;

import io.trainyard.node.service.RankHub;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers a piece once all members of its call have sent theirs. Each rank sends the pieces of a
 * channel in the same order, so the oldest ones belong together. Thread-safe; never blocks.
 */
final class Hub implements RankHub {
  /** Four times what one process group has on its way. */
  static final int MAX_PIECES_OF_RANK = 64;

  /** That is 80 MB, a fifth of the master's heap. */
  private static final int MAX_PIECES = 640;

  /** As in Gloo. A script can only ask for more. */
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  /** Why the exchange is over. */
  record Failure(int rank, String sentence) {
    String text() {
      return "Rank " + rank + ": " + sentence;
    }
  }

  /** The oldest call that some ranks have made and others have not. */
  record Wait(String what, Instant since, List<Integer> waiting, List<Integer> missing) {}

  private record Key(long channel, int members) {}

  private record Arrived(Piece piece, Instant at) {}

  private final Map<Key, SortedMap<Integer, Deque<Arrived>>> queues = new HashMap<>();
  private final Set<Integer> ended = new HashSet<>();
  private final List<RankLine> lines;
  private final Clock clock;
  private Duration timeout = TIMEOUT;
  private @Nullable Failure failure;

  Hub(int ranks, Clock clock) {
    this.lines = Stream.generate(RankLine::new).limit(ranks).toList();
    this.clock = clock;
  }

  @Override
  public synchronized Outlet connect(Hello hello, Outlet toRank) {
    int rank = hello.rank();
    RankLine line = lines.get(rank);
    timeout = Collections.max(List.of(timeout, hello.timeout()));
    if (hello.process().equals(ENDED)) {
      ended.add(rank);
    } else {
      guarded(rank, () -> line.connect(hello, toRank));
    }
    if (failure != null) {
      RankLine.refuse(toRank, failure.text());
    }
    Piece.Reader reader = new Piece.Reader(piece -> take(rank, piece));
    return new Outlet() {
      @Override
      public void write(byte[] bytes) {
        synchronized (Hub.this) {
          if (line.uses(toRank)) {
            guarded(rank, () -> reader.read(ByteBuffer.wrap(bytes)));
          }
        }
      }

      @Override
      public void close() {
        synchronized (Hub.this) {
          if (line.uses(toRank)) {
            line.close();
          }
        }
      }
    };
  }

  private void guarded(int rank, Runnable step) {
    try {
      if (failure == null) {
        step.run();
      }
    } catch (BrokenExchangeException e) {
      fail(rank, String.valueOf(e.getMessage()));
    }
  }

  /** Ends all ranks, which print where they were. */
  synchronized void fail(int rank, String sentence) {
    if (failure == null) {
      failure = new Failure(rank, sentence);
      queues.clear();
      String text = failure.text();
      lines.forEach(line -> line.refuse(text));
    }
  }

  private void take(int rank, Piece piece) {
    if (!lines.get(rank).accept(piece)) {
      return;
    }
    checkLimits(rank, piece.meeting());
    Key key = new Key(piece.meeting().channel(), piece.meeting().members());
    SortedMap<Integer, Deque<Arrived>> queue = queues.computeIfAbsent(key, _ -> new TreeMap<>());
    queue.computeIfAbsent(rank, _ -> new ArrayDeque<>()).add(new Arrived(piece, clock.instant()));
    if (queue.size() == Integer.bitCount(key.members())) {
      SortedMap<Integer, Piece> oldest = new TreeMap<>();
      queue.forEach((member, pieces) -> oldest.put(member, pieces.removeFirst().piece()));
      queue.values().removeIf(Deque::isEmpty);
      if (queue.isEmpty()) {
        queues.remove(key);
      }
      answer(piece.meeting(), oldest, rank);
    }
  }

  private void checkLimits(int rank, Piece.Meeting meeting) {
    require(
        has(meeting.members(), rank)
            && Integer.toUnsignedLong(meeting.members()) >> lines.size() == 0,
        "it names the wrong ranks");
    if (lines.get(rank).openPieces() > MAX_PIECES_OF_RANK
        || lines.stream().mapToLong(RankLine::openPieces).sum() > MAX_PIECES) {
      throw new BrokenExchangeException(
          "Too many of its calls wait for other ranks at the same time. Wait for some before you start more.");
    }
  }

  private void answer(Piece.Meeting meeting, SortedMap<Integer, Piece> pieces, int last) {
    pieces.forEach((rank, piece) -> requireSame(pieces.get(last), rank, piece));
    Reduction reduction = meeting.reduction();
    List<byte[]> parts = pieces.values().stream().map(Piece::data).toList();
    require(
        reduction != null || parts.stream().mapToInt(it -> it.length).sum() <= Piece.MAX_BYTES,
        "the answer would have more than 128 kB");
    List<byte[]> reduced = reduction == null ? null : List.of(reduction.apply(parts));
    pieces.forEach((rank, piece) -> {
      List<byte[]> result = reduced != null ? reduced : partsOfOthers(pieces, rank);
      lines.get(rank).answer(piece.number(), has(meeting.readers(), rank) ? result : List.of());
    });
  }

  private static List<byte[]> partsOfOthers(SortedMap<Integer, Piece> pieces, int rank) {
    return pieces.entrySet().stream()
        .filter(it -> it.getKey() != rank)
        .map(it -> it.getValue().data())
        .toList();
  }

  private static void requireSame(@Nullable Piece own, int rank, Piece other) {
    Piece.Meeting called = Objects.requireNonNull(own).meeting();
    if (!called.equals(other.meeting())) {
      boolean sameName = called.what().equals(other.meeting().what());
      throw new BrokenExchangeException(
          "It calls %s, but rank %d calls %s. All ranks must make the same calls in the same order."
              .formatted(
                  called.what(),
                  rank,
                  sameName ? "it with other arguments" : other.meeting().what()));
    }
  }

  private static boolean has(int ranks, int rank) {
    return (ranks >>> rank & 1) != 0;
  }

  /** The longest wait comes first. */
  synchronized List<Wait> waits() {
    return queues.entrySet().stream()
        .map(queue -> waitIn(queue.getKey(), queue.getValue()))
        .sorted(Comparator.comparing(Wait::since))
        .toList();
  }

  private Wait waitIn(Key key, SortedMap<Integer, Deque<Arrived>> queue) {
    Arrived first =
        queue.values().stream()
            .map(Deque::getFirst)
            .min(Comparator.comparing(Arrived::at))
            .orElseThrow();
    List<Integer> missing =
        IntStream.range(0, lines.size())
            .filter(rank -> has(key.members(), rank) && !queue.containsKey(rank))
            .boxed()
            .toList();
    return new Wait(
        first.piece().meeting().what(), first.at(), List.copyOf(queue.keySet()), missing);
  }

  synchronized Duration timeout() {
    return timeout;
  }

  synchronized Optional<Failure> failure() {
    return Optional.ofNullable(failure);
  }

  synchronized boolean hasEnded(int rank) {
    return ended.contains(rank);
  }

  synchronized boolean hasJoined(int rank) {
    return lines.get(rank).hasJoined();
  }

  synchronized List<Piece.Times> times() {
    return lines.stream().map(RankLine::times).toList();
  }
}
