package io.trainyard.store.blob;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The stored bytes of a blob.
 *
 * @param id the SHA-256 of the raw bytes, in hex
 * @param bytes encoded by the codec; must not be modified
 */
public record EncodedBlob(String id, BlobCompression codec, ByteBuffer bytes) {

  /** The raw bytes; empty if they do not match the id. */
  public Optional<ByteBuffer> raw() {
    return raw(byte[]::new);
  }

  /** Decompresses into an array of the right length from {@code arrays}. */
  public Optional<ByteBuffer> raw(IntFunction<byte[]> arrays) {
    return codec.decode(bytes, arrays).filter(raw -> Checksums.sha256(raw).equals(id));
  }
}
