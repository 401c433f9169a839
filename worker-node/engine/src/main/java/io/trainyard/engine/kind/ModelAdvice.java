package io.trainyard.engine.kind;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ReasonCode;
import java.util.List;
import java.util.Optional;

/**
 * The recommended way to train on a dataset, unless the user's settings or the cluster rule it out.
 *
 * @param encoders for {@link Approach#PRETRAINED}, the best encoder and its substitute; otherwise
 *     none, or a pretrained forecaster
 * @param values the values in the sentence of the reason; for {@link Approach#FROM_SCRATCH}, the
 *     model type is put before them
 */
public record ModelAdvice(
    Approach approach, List<Encoder> encoders, ReasonCode reason, List<Object> values) {
  /** The approaches from which a kind of data chooses. */
  public enum Approach {
    TABULAR_RECIPE,
    /** An MLP on an embedding that needs no weights, or an LSTM if the user wants no encoder. */
    FIXED_EMBEDDING,
    PRETRAINED,
    /** The most accurate model type that can take the items. */
    FROM_SCRATCH
  }

  public static ModelAdvice of(Approach approach, ReasonCode reason, Object... values) {
    return new ModelAdvice(approach, List.of(), reason, List.of(values));
  }

  /** Returns this advice with a pretrained model that forecasts beside the network. */
  public ModelAdvice beside(Encoder forecaster) {
    return new ModelAdvice(approach, List.of(forecaster), reason, values);
  }

  public Optional<Encoder> forecaster() {
    return encoders.stream().filter(Encoder::forecasts).findFirst();
  }

  public static ModelAdvice pretrained(
      Encoder best, Encoder substitute, ReasonCode reason, Object... values) {
    return new ModelAdvice(Approach.PRETRAINED, List.of(best, substitute), reason, List.of(values));
  }
}
