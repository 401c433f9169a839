package io.trainyard.cli.command;

import io.trainyard.contract.error.TrainyardException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The command was used incorrectly and did nothing. The exit code is 2. */
public final class UsageException extends RuntimeException {
  public UsageException(String sentence) {
    this(sentence, null);
  }

  public UsageException(String sentence, @Nullable Throwable cause) {
    super(sentence, cause);
  }

  /** Makes a request or reads an argument; what the contract refuses there is wrong usage. */
  public static <T> T ifRefused(Supplier<T> step) {
    try {
      return step.get();
    } catch (TrainyardException e) {
      throw new UsageException(e.problem().detail(), e);
    }
  }
}
