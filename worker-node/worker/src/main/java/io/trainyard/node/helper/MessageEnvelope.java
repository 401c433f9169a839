package io.trainyard.node.helper;

import io.trainyard.store.cache.WorkerExchange;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A message with a binary payload, which may be empty. The packet in the receiver's Redis list
 * holds the message as JSON, a zero byte, the payload's id and length, and the payload's first
 * piece. That piece is enough for most networks, and further pieces get keys of their own.
 */
@SuppressWarnings("ArrayRecordComponent")
public record MessageEnvelope(HelperMessage message, byte[] payload) {
  /** A piece takes 2 s at 2 Mbit/s, which is within the timeout of a request. */
  private static final int PIECE_BYTES = 500_000;

  public void send(WorkerExchange exchange, String list) {
    long id = UUID.randomUUID().getLeastSignificantBits();
    for (int from = PIECE_BYTES; from < payload.length; from += PIECE_BYTES) {
      exchange.put(
          key(list, id, from),
          Arrays.copyOfRange(payload, from, Math.min(payload.length, from + PIECE_BYTES)));
      // This read returns only after the piece is stored. Pieces that queued up would time out.
      var _ = exchange.get(key(list, id, 0));
    }
    byte[] json = message.encode();
    int firstPieceBytes = Math.min(PIECE_BYTES, payload.length);
    ByteBuffer packet =
        ByteBuffer.allocate(json.length + 1 + Long.BYTES + Integer.BYTES + firstPieceBytes);
    packet
        .put(json)
        .put((byte) 0)
        .putLong(id)
        .putInt(payload.length)
        .put(payload, 0, firstPieceBytes);
    exchange.push(list, packet.array());
  }

  /**
   * Receives an envelope or a bare message. The payload is empty if Redis has evicted a piece of
   * it.
   */
  public static Optional<MessageEnvelope> receive(
      WorkerExchange exchange, String list, Duration timeout) {
    return exchange.pop(list, timeout).map(packet -> read(exchange, list, packet));
  }

  static MessageEnvelope read(WorkerExchange exchange, String list, byte[] packet) {
    int jsonEnd = 0;
    while (jsonEnd < packet.length && packet[jsonEnd] != 0) {
      jsonEnd++;
    }
    return new MessageEnvelope(
        HelperMessage.decode(Arrays.copyOf(packet, jsonEnd)),
        jsonEnd == packet.length
            ? new byte[0]
            : fetchPayload(exchange, list, ByteBuffer.wrap(packet).position(jsonEnd + 1)));
  }

  private static byte[] fetchPayload(WorkerExchange exchange, String list, ByteBuffer start) {
    long id = start.getLong();
    ByteBuffer payload = ByteBuffer.allocate(start.getInt()).put(start);
    List<String> keys = new ArrayList<>();
    while (payload.hasRemaining()) {
      String key = key(list, id, payload.position());
      Optional<byte[]> piece = exchange.get(key);
      if (piece.isEmpty()) {
        return new byte[0];
      }
      payload.put(piece.get());
      keys.add(key);
    }
    if (!keys.isEmpty()) {
      exchange.delete(keys.toArray(String[]::new));
    }
    return payload.array();
  }

  private static String key(String list, long id, int from) {
    return list + ":" + id + ":" + from;
  }
}
