package io.trainyard.node.weights;

import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.Checksums;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The weights of a cluster in memory, and a small file to put there. */
public final class InMemoryWeights implements WeightsStore {
  public static final byte[] BYTES = "weights ".repeat(500).getBytes(StandardCharsets.UTF_8);
  public static final WeightsFile FILE =
      new WeightsFile(
          "maker/encoder",
          "abc",
          "model.safetensors",
          BYTES.length,
          Checksums.sha256(ByteBuffer.wrap(BYTES)));

  public final Map<WeightsFile, byte[]> files = new ConcurrentHashMap<>();
  final AtomicInteger copies = new AtomicInteger();
  public volatile boolean down;
  public volatile Runnable beforePut = () -> {};

  @Override
  public boolean has(WeightsFile file) {
    requireUp();
    return files.containsKey(file);
  }

  @Override
  public boolean copyTo(WeightsFile file, OutputStream out) throws IOException {
    byte[] bytes = files.get(file);
    if (bytes != null) {
      copies.incrementAndGet();
      out.write(bytes);
      requireUp();
    }
    return bytes != null;
  }

  @Override
  public void put(WeightsFile file, BlobContent content) throws IOException {
    beforePut.run();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    content.writeTo(bytes);
    files.put(file, bytes.toByteArray());
  }

  private void requireUp() {
    if (down) {
      throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "Cassandra does not answer.");
    }
  }
}
