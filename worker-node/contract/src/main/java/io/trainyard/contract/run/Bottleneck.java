package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What keeps the computers that share a run from being faster just now.
 *
 * @param code {@code LINK}, {@code SLOW_COMPUTER} or {@code DATA}
 * @param computer the computer concerned; null if it is not a single one
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Bottleneck(String code, @Nullable String computer) {
  /** The computers wait for each other's messages. */
  public static final String LINK = "LINK";

  /** The other computers wait for one. */
  public static final String SLOW_COMPUTER = "SLOW_COMPUTER";

  /** Helpers still wait for their parts of the data. */
  public static final String DATA = "DATA";

  public static Bottleneck link() {
    return new Bottleneck(LINK, null);
  }

  public static Bottleneck slowComputer(String computer) {
    return new Bottleneck(SLOW_COMPUTER, computer);
  }

  public static Bottleneck data() {
    return new Bottleneck(DATA, null);
  }
}
