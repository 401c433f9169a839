package io.trainyard.child;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The standard input on Windows: it ends when the parent sends a byte or has exited. It is never
 * read, because a waiting read blocks every other use of the handle there, and the Fortran runtime
 * of OpenBLAS uses it while it loads.
 */
final class PolledInput extends InputStream {
  private static final int INTERVAL_MILLIS = 100;

  private final InputStream fromParent;
  private final BooleanSupplier parentLives;

  PolledInput(InputStream fromParent, BooleanSupplier parentLives) {
    this.fromParent = fromParent;
    this.parentLives = parentLives;
  }

  static InputStream ofThisProcess() {
    ProcessHandle parent = ProcessHandle.current().parent().orElse(null);
    return new PolledInput(System.in, () -> parent != null && parent.isAlive());
  }

  @Override
  public int read() throws IOException {
    while (fromParent.available() == 0 && parentLives.getAsBoolean()) {
      new CompletableFuture<>().completeOnTimeout(0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS).join();
    }
    return -1;
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    return read();
  }
}
