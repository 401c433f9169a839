package io.trainyard.node.simulation.sharing;

import io.trainyard.node.helper.HelperMessage;
import io.trainyard.node.helper.InMemoryExchange;
import io.trainyard.node.helper.MessageEnvelope;
import io.trainyard.node.simulation.VirtualThread;
import io.trainyard.node.simulation.VirtualTime;
import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;

/** Redis on the owner's computer. The messages of guests cross the {@link Medium}. */
final class SimulatedRedis {
  /** A delta takes as long as that of a network with 100,000 parameters. */
  private static final int PAYLOAD_SCALE = 300;

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(5);

  /**
   * Idle helpers ask ten times a second. One long wait, which an event ends, is faster to simulate.
   */
  private static final Duration IDLE_WAIT = Duration.ofSeconds(1);

  private static final int LONGEST_DELAY_MILLIS = 8_000;

  private final VirtualTime time;
  private final Medium medium;
  private final ProtocolCheck check;
  private final Map<String, Guest> guests;
  private final Map<String, byte[]> values = new HashMap<>();
  private final Map<String, Deque<byte[]>> lists = new HashMap<>();

  Random random = new Random(1);

  /** The fraction of the messages that are lost, or overtaken by others, or arrive twice. */
  double faultShare;

  boolean away;

  SimulatedRedis(VirtualTime time, Medium medium, ProtocolCheck check, Map<String, Guest> guests) {
    this.time = time;
    this.medium = medium;
    this.check = check;
    this.guests = guests;
  }

  WorkerExchange connect(Computer computer) {
    return new Connection(computer, computer.thread);
  }

  private void send(Guest guest, String list, byte[] packet, int payloadBytes) {
    Runnable arrive = () -> arrive(guest, list, packet);
    medium.carry(
        packet.length + (long) PAYLOAD_SCALE * payloadBytes,
        guest.delay,
        random.nextDouble() < faultShare ? () -> goWrong(arrive) : arrive);
  }

  private void goWrong(Runnable arrive) {
    int copies = random.nextInt(4);
    if (copies == 3) {
      arrive.run();
      arrive.run();
    }
    for (int copy = 0; copy < copies % 3; copy++) {
      int longest = random.nextBoolean() ? LONGEST_DELAY_MILLIS : 300;
      time.after(Duration.ofMillis(random.nextInt(longest)), arrive);
    }
  }

  private void arrive(Guest guest, String list, byte[] packet) {
    if (!away) {
      list(list).add(packet);
      if (list.endsWith(":" + guest.name)) {
        guest.thread.wake();
      }
    }
  }

  private Deque<byte[]> list(String key) {
    return lists.computeIfAbsent(key, _ -> new ArrayDeque<>());
  }

  private static MessageEnvelope open(byte[] packet) {
    InMemoryExchange local = new InMemoryExchange();
    local.push("", packet);
    return MessageEnvelope.receive(local, "", Duration.ZERO).orElseThrow();
  }

  private static byte[] pack(MessageEnvelope envelope) {
    InMemoryExchange local = new InMemoryExchange();
    envelope.send(local, "");
    return local.pop("", Duration.ZERO).orElseThrow();
  }

  private final class Connection implements WorkerExchange {
    private final Computer computer;
    private final VirtualThread thread;

    Connection(Computer computer, VirtualThread thread) {
      this.computer = computer;
      this.thread = thread;
    }

    @Override
    public void push(String list, byte[] packet) {
      thread.requireProcess();
      MessageEnvelope envelope = open(packet);
      int payloadBytes = envelope.payload().length;
      if (computer instanceof Guest sender) {
        check.sentBy(sender, envelope);
        boolean isDelta = envelope.message() instanceof HelperMessage.TaskResult;
        byte[] sent = sender.damage.map(fault -> pack(fault.apply(envelope))).orElse(packet);
        check.remember(sent, envelope.message());
        send(sender, list, sent, isDelta ? payloadBytes : 0);
      } else {
        Guest receiver = guests.get(list.substring(list.lastIndexOf(':') + 1));
        check.sentTo(Objects.requireNonNull(receiver), envelope);
        send(receiver, list, packet, payloadBytes);
      }
    }

    @Override
    public Optional<byte[]> pop(String list, Duration patience) {
      requireRedis();
      if (list(list).isEmpty() && !patience.isZero()) {
        thread.await(IDLE_WAIT);
      }
      Optional<byte[]> packet = Optional.ofNullable(list(list).poll());
      packet.ifPresent(check::received);
      return packet;
    }

    @Override
    public void put(String key, byte[] value) {
      if (!away) {
        values.put(key, value);
      }
    }

    @Override
    public Optional<byte[]> get(String key) {
      requireRedis();
      return Optional.ofNullable(values.get(key));
    }

    @Override
    public void delete(String... keys) {
      requireRedis();
      Arrays.stream(keys).forEach(values::remove);
      Arrays.stream(keys).forEach(lists::remove);
    }

    @Override
    public boolean claim(String key, String holder, Duration time) {
      throw new AssertionError("tasks are not claimed");
    }

    private void requireRedis() {
      thread.requireProcess();
      if (away) {
        thread.sleep(COMMAND_TIMEOUT);
        throw new ExchangeException("Redis does not answer", null);
      }
    }
  }
}
