package io.trainyard.cli.text;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchView;
import org.jspecify.annotations.Nullable;

/** Formats a model type together with its encoder or trees, as one word: {@code MLP+resnet18}. */
public final class ModelTypeText {
  private ModelTypeText() {}

  public static String of(ModelType model, Hyperparameters settings) {
    return of(model, settings, settings.trees(), settings.fineTunes());
  }

  public static String of(RunView run) {
    return of(run.model(), run.hyperparameters(), run.hasTrees(), run.hasAdapters());
  }

  public static String of(SearchView search) {
    return of(search.model(), search.encoder());
  }

  private static String of(
      ModelType model, Hyperparameters settings, boolean trees, boolean adapters) {
    return of(model, Encoder.of(settings).map(Encoder::key).orElse(null))
        + (trees ? "+trees" : "")
        + (adapters ? "+LoRA" : "");
  }

  private static String of(ModelType model, @Nullable String encoder) {
    return encoder == null ? model.name() : model + "+" + Words.safe(encoder);
  }
}
