package io.trainyard.store.cache;

import org.jspecify.annotations.Nullable;

/** The {@link WorkerExchange} does not answer. */
public final class ExchangeException extends RuntimeException {
  public ExchangeException(@Nullable String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
