package io.trainyard.data.staging;

import java.io.Closeable;
import java.io.IOException;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.IOSupplier;

/** Closes a resource only if making the result fails, because the result takes it over. */
public final class CloseOnFailure {
  private CloseOnFailure() {}

  public static <T> T get(Closeable resource, IOSupplier<T> result) throws IOException {
    try {
      return result.get();
    } catch (IOException | RuntimeException e) {
      IOUtils.closeQuietly(resource, e::addSuppressed);
      throw e;
    }
  }
}
