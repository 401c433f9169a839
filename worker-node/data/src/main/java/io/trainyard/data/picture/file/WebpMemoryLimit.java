package io.trainyard.data.picture.file;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import javax.imageio.IIOException;

/**
 * Limits the memory that the WebP decoder allocates while it reads the lossless parts of a file:
 * the picture or its transparency. A few damaged bytes there can claim tables of hundreds of
 * megabytes. Used by one thread.
 */
final class WebpMemoryLimit {
  /** Pictures need 3 to 8 bytes for each pixel. */
  static final long MAX_BYTES = 64L << 20;

  /** Asking for the allocated bytes at each read would make decoding slower. */
  private static final int READS_PER_CHECK = 64;

  private static final ThreadMXBean THREADS =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

  private final Optional<WebpChunk> lossy;
  private int reads;
  private long allocatedBefore;
  private long spent;

  WebpMemoryLimit(byte[] file) {
    this.lossy =
        WebpChunk.in(file).stream().filter(chunk -> chunk.name().equals("VP8 ")).findFirst();
  }

  /** Called before each read with its position in the file. */
  void check(long position) throws IIOException {
    if (lossy.isPresent() && position >= lossy.get().start() && position < lossy.get().end()) {
      reads = 0; // This part needs a constant amount, but allocates it again and again.
      return;
    }
    if (reads++ % READS_PER_CHECK == 0) {
      long allocated = THREADS.getCurrentThreadAllocatedBytes();
      spent += reads == 1 ? 0 : allocated - allocatedBefore;
      allocatedBefore = allocated;
      if (spent > MAX_BYTES) {
        throw new IIOException("the decoder needs more than " + MAX_BYTES + " bytes");
      }
    }
  }
}
