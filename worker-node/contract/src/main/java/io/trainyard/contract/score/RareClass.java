package io.trainyard.contract.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How well a model finds the one class that is far rarer than the others. Accuracy hides that.
 *
 * @param recall the share of its items that are found
 * @param precision the share of the answers with this class that are right; 0 without any
 * @param threshold the proposed one, at which these figures hold; null if they hold without one
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RareClass(String name, double recall, double precision, @Nullable Double threshold) {
  public RareClass {
    Objects.requireNonNull(name);
  }
}
