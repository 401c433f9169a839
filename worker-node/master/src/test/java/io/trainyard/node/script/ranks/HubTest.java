package io.trainyard.node.script.ranks;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.node.service.RankHub;
import io.trainyard.node.simulation.VirtualTime;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HubTest {
  private static final int GATHER = 0;
  private static final int SUM = 1;
  private static final int INT32 = 7;

  private final Hub hub = new Hub(3, new VirtualTime().clock());
  private final List<Rank> ranks = IntStream.range(0, 3).mapToObj(Rank::new).toList();

  /** Speaks the protocol as the Python back end does. */
  private final class Rank {
    final int rank;
    final List<byte[]> sent = new ArrayList<>();
    final Map<Long, byte[]> answers = new TreeMap<>();
    String process = "first";
    String refusal = "";
    ByteArrayOutputStream arriving = new ByteArrayOutputStream();
    RankHub.Outlet toHub;

    Rank(int rank) {
      this.rank = rank;
      toHub = connect();
    }

    RankHub.Outlet connect() {
      ByteArrayOutputStream stream = new ByteArrayOutputStream();
      arriving = stream;
      return hub.connect(
          new RankHub.Hello(rank, process, answers.size(), Duration.ZERO),
          new RankHub.Outlet() {
            @Override
            public void write(byte[] bytes) {
              stream.writeBytes(bytes);
            }

            @Override
            public void close() {}
          });
    }

    byte[] piece(String what, int members, int operation, int... values) {
      ByteBuffer piece =
          ByteBuffer.allocate(112 + 4 * values.length).order(ByteOrder.LITTLE_ENDIAN);
      piece.putLong(sent.size() + 1L).putLong(answers.size()).putLong(7).putInt(members);
      piece.putInt(members).put((byte) operation).put((byte) INT32);
      piece.put(Arrays.copyOf(what.getBytes(StandardCharsets.UTF_8), 58)).putLong(0).putLong(0);
      piece.putInt(4 * values.length).asIntBuffer().put(values);
      sent.add(piece.array());
      return piece.array();
    }

    void call(String what, int members, int operation, int... values) {
      toHub.write(piece(what, members, operation, values));
    }

    Rank read() {
      ByteBuffer bytes = ByteBuffer.wrap(arriving.toByteArray()).order(ByteOrder.LITTLE_ENDIAN);
      arriving.reset();
      while (bytes.hasRemaining()) {
        long number = bytes.getLong();
        byte[] data = new byte[bytes.getInt()];
        bytes.get(data);
        if (number < 0) {
          refusal = new String(data, StandardCharsets.UTF_8);
        } else {
          assertThat(answers.put(number, data)).as("an answer comes once").isNull();
        }
      }
      return this;
    }

    int[] answer(long number) {
      byte[] data = Objects.requireNonNull(read().answers.get(number));
      int[] values = new int[data.length / 4];
      ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN).asIntBuffer().get(values);
      return values;
    }

    /** Loses the answers on their way, and sends all that has none again. */
    void reconnect() {
      toHub = connect();
      IntStream.range(0, sent.size())
          .filter(at -> !answers.containsKey(at + 1L))
          .forEach(at -> toHub.write(sent.get(at)));
    }
  }

  @Test
  void eachRankGetsTheSumOrThePartsOfTheOthers() {
    ranks.reversed().forEach(it -> it.call("all_reduce", 0b111, SUM, it.rank, 10));
    ranks.reversed().forEach(it -> it.call("all_gather", 0b111, GATHER, it.rank));

    assertThat(ranks.get(1).answer(1)).containsExactly(3, 30);
    assertThat(ranks.get(1).answer(2)).containsExactly(0, 2);
    assertThat(hub.waits()).isEmpty();
  }

  @Test
  void aPairNeedNotWaitForAnEarlierCallOfAll() {
    ranks.get(0).call("barrier", 0b111, GATHER);
    ranks.get(0).call("send", 0b101, GATHER, 42);
    ranks.get(2).call("send", 0b101, GATHER);

    assertThat(ranks.get(2).answer(1)).containsExactly(42);
    assertThat(hub.waits()).singleElement().returns(List.of(1, 2), Hub.Wait::missing);
  }

  @Test
  void sumsAreRightHoweverTheBytesAreCutAndTheConnectionsBreak() {
    Random random = new Random(1);
    for (int step = 1; step <= 500; step++) {
      for (Rank rank : ranks) {
        byte[] piece = rank.piece("all_reduce", 0b111, SUM, step, rank.rank);
        int cut = random.nextInt(piece.length + 1);
        rank.toHub.write(Arrays.copyOf(piece, cut));
        if (random.nextInt(5) == 0) {
          rank.reconnect();
        } else {
          rank.toHub.write(Arrays.copyOfRange(piece, cut, piece.length));
        }
      }
      ranks.stream().filter(_ -> random.nextBoolean()).forEach(Rank::read);
    }

    assertThat(hub.failure()).isEmpty();
    for (Rank rank : ranks) {
      for (int step = 1; step <= 500; step++) {
        assertThat(rank.answer(step)).containsExactly(3 * step, 3);
      }
    }
  }

  @Test
  void differentCallsEndAllRanksWithBothNames() {
    ranks.get(0).call("all_reduce of 1 int32", 0b011, SUM, 1);
    ranks.get(1).call("barrier", 0b011, GATHER);

    assertThat(hub.failure().orElseThrow().rank()).isEqualTo(1);
    assertThat(ranks.get(2).read().refusal)
        .startsWith("Rank 1: It calls barrier, but rank 0 calls all_reduce of 1 int32.");
  }

  @Test
  void aPieceThatIsTooLargeIsRefusedBeforeItsData() {
    byte[] piece = ranks.get(0).piece("all_reduce", 0b111, SUM);
    ByteBuffer.wrap(piece).order(ByteOrder.LITTLE_ENDIAN).putInt(108, Integer.MAX_VALUE);

    ranks.get(0).toHub.write(piece);

    assertThat(ranks.get(0).read().refusal).contains("more than 128 kB");
  }

  @Test
  void aRankCannotFillTheMemoryOfTheMaster() {
    for (int i = 0; i <= Hub.MAX_PIECES_OF_RANK; i++) {
      assertThat(hub.failure()).isEmpty();
      ranks.get(0).call("all_reduce", 0b111, SUM, i);
    }

    assertThat(ranks.get(0).read().refusal).startsWith("Rank 0: Too many of its calls wait");
    assertThat(hub.waits()).isEmpty();
  }

  @Test
  void aLaterProcessTakesOverARankButOneBesideItDoesNot() {
    Rank rank = ranks.get(0);
    rank.toHub.close();
    rank.process = "second";
    rank.reconnect();
    assertThat(hub.failure()).isEmpty();

    rank.process = "third";
    rank.reconnect();
    assertThat(rank.read().refusal).isEqualTo("Rank 0: A second process claims to be this rank.");
  }

  @Test
  void damagedPiecesCauseNothingButAReason() {
    Random random = new Random(2);
    int refused = 0;
    for (int round = 0; round < 2_000; round++) {
      HubTest fresh = new HubTest();
      for (Rank rank : fresh.ranks) {
        byte[] piece = rank.piece("all_reduce", 0b111, SUM, 1, 2);
        piece[random.nextInt(piece.length)] = (byte) random.nextInt(256);
        rank.toHub.write(piece);
      }
      refused += fresh.hub.failure().isPresent() ? 1 : 0;
      fresh.hub.waits().forEach(wait -> assertThat(wait.missing()).isNotEmpty());
    }

    assertThat(refused).isGreaterThan(1_000);
  }
}
