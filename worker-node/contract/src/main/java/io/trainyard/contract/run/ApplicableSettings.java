package io.trainyard.contract.run;

import io.trainyard.contract.encoder.Encoder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The hyperparameters that apply to one way of training on a dataset: the master accepts another
 * value than their default, and it has an effect.
 *
 * @param encoder the key of the encoder, or {@code none}
 * @param keys the hyperparameters of {@link HyperparameterCatalog#additional}, by key
 * @param options the accepted options of each choice that does not have all of its options
 */
public record ApplicableSettings(
    ModelType model,
    String encoder,
    boolean fineTune,
    List<String> keys,
    Map<String, List<String>> options) {

  public ApplicableSettings {
    keys = List.copyOf(keys);
    options = Collections.unmodifiableMap(new TreeMap<>(options));
  }

  /** Returns whether this describes runs with this model type and these settings. */
  public boolean describes(ModelType type, Hyperparameters settings) {
    return model == type
        && encoder.equals(Encoder.of(settings).map(Encoder::key).orElse(Encoder.NONE))
        && fineTune == settings.fineTunes();
  }
}
