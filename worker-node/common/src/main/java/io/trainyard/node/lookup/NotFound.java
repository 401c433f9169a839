package io.trainyard.node.lookup;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.Optional;
import java.util.function.Supplier;

/** For look-ups of something that may have been removed. */
public final class NotFound {
  private NotFound() {}

  /** Returns empty if the look-up fails with this code. */
  public static <T> Optional<T> asEmpty(ErrorCode removed, Supplier<T> lookup) {
    try {
      return Optional.of(lookup.get());
    } catch (TrainyardException e) {
      if (e.code() != removed) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
