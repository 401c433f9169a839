package io.trainyard.store.cassandra;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.blob.BlobCompression;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.cassandra.BlobPartTable.StoredPart;
import io.trainyard.system.file.Digests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Two replicas of an uncompressed blob, which tests can damage. The correct bytes are made at each
 * read, so the blob can be larger than the heap.
 */
final class InMemoryReplicas implements PartReplicas {
  static final long WRITTEN_AT = 1_000;

  private final int parts;
  private final List<Node> nodes = List.of(new Node(), new Node());
  final List<Integer> writtenParts = new ArrayList<>();

  /** One Cassandra node. Parts are correct unless they are named here. */
  private static final class Node {
    private final Map<Integer, StoredPart> damaged = new HashMap<>();
    private final Set<Integer> missing = new HashSet<>();
    private final Map<Integer, Long> writeTimes = new HashMap<>();
    private boolean down;
  }

  InMemoryReplicas(int parts) {
    this.parts = parts;
  }

  static ByteBuffer correctPart(int part) {
    byte[] bytes = new byte[BlobPartTable.PART_BYTES];
    new SplittableRandom(part).nextBytes(bytes);
    return ByteBuffer.wrap(bytes);
  }

  BlobRecord blob() {
    MessageDigest digest = Digests.sha256();
    for (int part = 0; part < parts; part++) {
      digest.update(correctPart(part));
    }
    long bytes = (long) parts * BlobPartTable.PART_BYTES;
    return new BlobRecord(
        HexFormat.of().formatHex(digest.digest()),
        BlobKind.CHECKPOINT,
        BlobCompression.NONE,
        bytes,
        bytes,
        parts,
        true,
        Instant.EPOCH,
        Map.of());
  }

  /**
   * Changes a byte.
   *
   * @param forged whether the checksum fits the damaged bytes
   */
  void damage(int node, int part, boolean forged) {
    ByteBuffer bytes = correctPart(part);
    int checksum = Checksums.crc32c(bytes);
    bytes.put(1_000, (byte) (bytes.get(1_000) ^ 1));
    nodes
        .get(node)
        .damaged
        .put(
            part,
            new StoredPart(bytes, forged ? Checksums.crc32c(bytes) : checksum, WRITTEN_AT + 5));
  }

  void lose(int node, int part) {
    nodes.get(node).missing.add(part);
  }

  void stop(int node) {
    nodes.get(node).down = true;
  }

  /** Whether a node has the correct bytes of all parts. */
  boolean isIntact(int node) {
    return nodes.get(node).damaged.isEmpty() && nodes.get(node).missing.isEmpty();
  }

  long writeTime(int node, int part) {
    return nodes.get(node).writeTimes.getOrDefault(part, WRITTEN_AT);
  }

  @Override
  public int replicas() {
    return nodes.size();
  }

  @Override
  public List<Replica> replicasOf(String id) {
    return nodes.stream().<Replica>map(node -> from -> read(node, from)).toList();
  }

  private Map<Integer, StoredPart> read(Node node, int from) {
    requireUp(node);
    Map<Integer, StoredPart> read = new HashMap<>();
    for (int part = from; part < Math.min(from + BlobPartTable.PARTS_PER_READ, parts); part++) {
      StoredPart damaged = node.damaged.get(part);
      if (damaged != null) {
        read.put(part, damaged);
      } else if (!node.missing.contains(part)) {
        ByteBuffer bytes = correctPart(part);
        long writtenAt = node.writeTimes.getOrDefault(part, WRITTEN_AT);
        read.put(part, new StoredPart(bytes, Checksums.crc32c(bytes), writtenAt));
      }
    }
    return read;
  }

  private static void requireUp(Node node) {
    if (node.down) {
      throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "This node is down.");
    }
  }

  /** The newest value of each part, like Cassandra. */
  @Override
  public Map<Integer, StoredPart> readStoredParts(String id, int from) {
    Map<Integer, StoredPart> newest = new HashMap<>();
    for (Node node : nodes) {
      read(node, from)
          .forEach((part, stored) ->
              newest.merge(part, stored, (a, b) -> a.writtenAt() >= b.writtenAt() ? a : b));
    }
    return newest;
  }

  @Override
  public void writeWithQuorum(String id, int part, ByteBuffer bytes, long at) {
    nodes.forEach(InMemoryReplicas::requireUp);
    if (!bytes.equals(correctPart(part))) {
      throw new AssertionError("damaged bytes of part " + part + " were written");
    }
    writtenParts.add(part);
    for (Node node : nodes) {
      StoredPart damaged = node.damaged.get(part);
      if (damaged == null || damaged.writtenAt() < at) {
        node.damaged.remove(part);
        node.missing.remove(part);
        node.writeTimes.put(part, at);
      }
    }
  }
}
