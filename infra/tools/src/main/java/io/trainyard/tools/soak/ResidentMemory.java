package io.trainyard.tools.soak;

import java.util.List;

/**
 * The resident memory of a process by its kind, in bytes.
 *
 * @param heap the used pages of the Java heap, which its maximum size limits
 * @param otherAnonymous all other memory that no file backs: what malloc holds, direct buffers,
 *     classes, compiled code and stacks
 * @param mappedFiles pages of mapped files, such as libraries and Cassandra's commit log; the
 *     system takes them back when it needs memory
 */
record ResidentMemory(long heap, long otherAnonymous, long mappedFiles) {
  private static final int BYTES_PER_KB = 1024;

  /** On 64-bit Linux, a JVM puts a heap of up to 2 GB below this address, and nothing else. */
  private static final long HEAP_LIMIT = 1L << 32;

  /** Sums up the lines of {@code /proc/PID/smaps}. */
  static ResidentMemory of(List<String> smaps) {
    long resident = 0;
    long anonymous = 0;
    long heap = 0;
    boolean inHeap = false;
    for (String line : smaps) {
      if (line.startsWith("Rss:")) {
        resident += bytes(line);
      } else if (line.startsWith("Anonymous:")) {
        anonymous += bytes(line);
        heap += inHeap ? bytes(line) : 0;
      } else if (isAddressRange(line)) {
        String start = line.substring(0, line.indexOf('-'));
        inHeap = Long.compareUnsigned(Long.parseUnsignedLong(start, 16), HEAP_LIMIT) < 0;
      }
    }
    return new ResidentMemory(heap, anonymous - heap, resident - anonymous);
  }

  /** The names of all other lines begin with a capital letter. */
  private static boolean isAddressRange(String line) {
    return !line.isEmpty() && !Character.isUpperCase(line.charAt(0));
  }

  private static long bytes(String line) {
    return Long.parseLong(line.replaceAll("\\D", "")) * BYTES_PER_KB;
  }

  long total() {
    return heap + otherAnonymous + mappedFiles;
  }
}
