package io.trainyard.data.picture;

import io.trainyard.contract.heif.HeifConverter;
import io.trainyard.contract.heif.HeifFile;
import io.trainyard.data.picture.file.HeifPictures;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.threads.ComputeThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Converts a few HEIC or AVIF files at once, and passes all files on in their order, on the calling
 * thread. Not thread-safe.
 */
final class ConversionQueue implements AutoCloseable {
  /** With more, they would wait for the decoding of their results. */
  private static final int MAX_THREADS = 4;

  /** Limits the memory of the converters, and that of their results. */
  private static final long MAX_PIXELS = 50_000_000;

  private final int atOnce = Math.min(MAX_THREADS, ComputeThreads.shared().limit());
  private final ExecutorService threads =
      Executors.newFixedThreadPool(atOnce, work -> new Thread(work, "picture-conversion"));
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  /** Gives a file that can be decoded, or says why there is none. */
  interface Source {
    byte[] file() throws IOException, UnreadablePictureException;
  }

  interface Receiver {
    void receive(Source source) throws IOException;
  }

  private record Waiting(Future<byte[]> file, long pixels, Receiver receiver) {}

  void add(byte[] file, Receiver receiver) throws IOException {
    if (!HeifFile.matches(file)) {
      finish();
      receiver.receive(() -> file);
      return;
    }
    // A file takes memory even if it is no good picture.
    long pixels = Math.max(2L * file.length, HeifFile.read(file).map(HeifFile::pixels).orElse(0L));
    while (!waiting.isEmpty()
        && (waiting.size() > atOnce
            || pixels > MAX_PIXELS - waiting.stream().mapToLong(Waiting::pixels).sum())) {
      passOn();
    }
    Future<byte[]> converted =
        threads.submit(() -> HeifPictures.convert(file, HeifConverter.INSTALLED));
    waiting.add(new Waiting(converted, pixels, receiver));
  }

  /** Passes on all files that wait. */
  void finish() throws IOException {
    while (!waiting.isEmpty()) {
      passOn();
    }
  }

  private void passOn() throws IOException {
    Waiting first = waiting.remove();
    first.receiver().receive(() -> await(first.file()));
  }

  private static byte[] await(Future<byte[]> file) throws IOException, UnreadablePictureException {
    try {
      return file.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UnreadablePictureException unreadable) {
        throw unreadable;
      }
      throw new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the import was cancelled");
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
