package io.trainyard.store.blob;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.IntFunction;

/** How the bytes of a blob are encoded where they are stored. */
public enum BlobCompression {
  NONE {
    @Override
    ByteBuffer encode(ByteBuffer raw) {
      return raw.asReadOnlyBuffer();
    }

    @Override
    Optional<ByteBuffer> decode(ByteBuffer stored, IntFunction<byte[]> arrays) {
      return Optional.of(stored.asReadOnlyBuffer());
    }
  },
  /** One zstd frame whose header states the size of the content. */
  ZSTD {
    @Override
    ByteBuffer encode(ByteBuffer raw) {
      byte[] from = Checksums.toArray(raw);
      return ByteBuffer.wrap(Zstd.compress(from, LEVEL));
    }

    @Override
    Optional<ByteBuffer> decode(ByteBuffer stored, IntFunction<byte[]> arrays) {
      byte[] from = Checksums.toArray(stored);
      long size = Zstd.getFrameContentSize(from, 0, from.length, false);
      if (size < 0 || size > MAX_RAW_BYTES) {
        return Optional.empty();
      }
      byte[] raw = arrays.apply((int) size);
      try {
        long read = Zstd.decompressByteArray(raw, 0, raw.length, from, 0, from.length);
        return Zstd.isError(read) || read != size
            ? Optional.empty()
            : Optional.of(ByteBuffer.wrap(raw));
      } catch (ZstdException e) {
        return Optional.empty();
      }
    }
  };

  /** The default of zstd. Higher levels are slower and save little on pictures. */
  private static final int LEVEL = 3;

  /** Limit for the size that a damaged frame claims. All compressed blobs are smaller. */
  static final int MAX_RAW_BYTES = 16 << 20;

  abstract ByteBuffer encode(ByteBuffer raw);

  /** The raw bytes; empty if the stored bytes cannot be decoded. */
  Optional<ByteBuffer> decode(ByteBuffer stored) {
    return decode(stored, byte[]::new);
  }

  /** Decodes the bytes. If it needs an array, it overwrites one from {@code arrays}. */
  abstract Optional<ByteBuffer> decode(ByteBuffer stored, IntFunction<byte[]> arrays);
}
