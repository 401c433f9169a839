package io.trainyard.data.picture.file;

import java.io.IOException;
import javax.imageio.IIOException;
import javax.imageio.stream.ImageInputStreamImpl;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a picture file for a decoder, without a copy of them. It stops decoders that a
 * damaged file leads astray: those that read on after its end, and those that allocate too much
 * memory.
 */
final class PictureInput extends ImageInputStreamImpl {
  private static final int MAX_READS_AFTER_END = 1000;

  /** Java's JPEG decoder expects this marker, but some cameras omit it. */
  private static final byte[] END_OF_JPEG = {(byte) 0xFF, (byte) 0xD9};

  private final byte[] file;
  private final byte[] end;
  private final @Nullable WebpMemoryLimit memoryLimit;
  private int readsAfterEnd;

  PictureInput(PictureFormat format, byte[] file) {
    this.file = file;
    this.end = format == PictureFormat.JPEG ? END_OF_JPEG : new byte[0];
    this.memoryLimit = format == PictureFormat.WEBP ? new WebpMemoryLimit(file) : null;
  }

  @Override
  public long length() {
    return (long) file.length + end.length;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (memoryLimit != null) {
      memoryLimit.check(streamPos);
    }
    bitOffset = 0;
    if (streamPos >= length()) {
      if (++readsAfterEnd > MAX_READS_AFTER_END) {
        throw new IIOException("the decoder reads on after the end of the file");
      }
      return -1;
    }
    boolean inFile = streamPos < file.length;
    byte[] part = inFile ? file : end;
    int from = (int) (inFile ? streamPos : streamPos - file.length);
    int count = Math.min(length, part.length - from);
    System.arraycopy(part, from, into, offset, count);
    streamPos += count;
    return count;
  }
}
