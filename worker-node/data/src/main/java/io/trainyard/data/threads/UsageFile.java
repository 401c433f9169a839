package io.trainyard.data.threads;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;

/**
 * Shared memory in which each process of a computer says how many of its threads compute. An entry
 * has a time and expires, so a process that is killed or frozen keeps no cores.
 */
final class UsageFile implements Closeable {
  private static final int ENTRIES = 64;
  private static final int BYTES = ENTRIES * Long.BYTES;
  private static final long VALID_MILLIS = 500;

  /** An entry is the time, followed by this many bits for the threads. */
  private static final int THREAD_BITS = 16;

  private final FileChannel channel;
  private final LongBuffer entries;
  private final int own;

  private UsageFile(FileChannel channel) throws IOException {
    this.channel = channel;
    this.entries = channel.map(FileChannel.MapMode.READ_WRITE, 0, BYTES).asLongBuffer();
    this.own = lockFreeEntry(channel);
  }

  static UsageFile open(Path file) throws IOException {
    FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE);
    try {
      return new UsageFile(channel);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private static int lockFreeEntry(FileChannel channel) throws IOException {
    for (int entry = 0; entry < ENTRIES; entry++) {
      if (tryLock(channel, entry)) {
        return entry;
      }
    }
    throw new IOException("more than " + ENTRIES + " processes share the cores");
  }

  /** The locks lie behind the entries, because Windows lets nobody else read locked bytes. */
  private static boolean tryLock(FileChannel channel, int entry) throws IOException {
    try {
      return channel.tryLock(BYTES + entry, 1, /* shared= */ false) != null;
    } catch (OverlappingFileLockException heldByThisProcess) {
      return false;
    }
  }

  void publish(int threads, long millis) {
    entries.put(own, millis << THREAD_BITS | threads);
  }

  /** How many of the computer's threads this process may use; at least one. */
  int shareOf(int limit, long millis) {
    int used = 0;
    int busy = 1;
    int earlier = 0;
    for (int i = 0; i < ENTRIES; i++) {
      long entry = entries.get(i);
      int threads = (int) (entry & ((1 << THREAD_BITS) - 1));
      if (i != own && threads > 0 && Math.abs(millis - (entry >>> THREAD_BITS)) < VALID_MILLIS) {
        used += threads;
        busy++;
        earlier += i < own ? 1 : 0;
      }
    }
    int equalShare = limit / busy + (earlier < limit % busy ? 1 : 0);
    return Math.max(1, Math.max(equalShare, limit - used));
  }

  @Override
  public void close() throws IOException {
    publish(0, 0);
    channel.close();
  }
}
