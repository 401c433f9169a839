package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a new run that continues the training of one that has ended.
 *
 * @param epochs number of additional epochs, 1 to 10,000
 * @param from the network to start from: {@code best} for that of the epoch with the best
 *     validation accuracy, or {@code last}, which is the default and becomes null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ContinueRequest(int epochs, @Nullable String from) {
  private static final String BEST = "best";
  private static final String LAST = "last";

  public ContinueRequest {
    epochs = HyperparameterCatalog.EPOCHS.fromJson(epochs).intValue();
    from = from == null ? null : known(from);
  }

  /** Returns whether the new run starts from the best network instead of the last one. */
  public boolean startsFromBest() {
    return from != null;
  }

  /** The default becomes null, so that equal requests have the same JSON. */
  private static @Nullable String known(String from) {
    return switch (from.strip().toLowerCase(Locale.ROOT)) {
      case BEST -> BEST;
      case LAST -> null;
      default ->
          throw TrainyardException.ofField(
              ErrorCode.INVALID_REQUEST,
              "from",
              "from must be last or best, not " + Words.printable(from) + ".");
    };
  }
}
