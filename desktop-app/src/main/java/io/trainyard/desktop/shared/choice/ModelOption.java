package io.trainyard.desktop.shared.choice;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunNames;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a form offers to train: a model type from scratch, or the MLP behind a pretrained encoder.
 */
public record ModelOption(ModelType type, boolean pretrained) {
  public static final ModelOption PRETRAINED = new ModelOption(ModelType.MLP, true);

  /** The model type from scratch. */
  public static ModelOption of(ModelType type) {
    return new ModelOption(type, false);
  }

  /** The option that leads to a run with these settings. */
  public static ModelOption of(ModelType type, Hyperparameters settings) {
    return new ModelOption(type, Encoder.of(settings).isPresent());
  }

  /** All options, beginning with the most accurate one for photos. */
  public static List<ModelOption> all() {
    return Stream.concat(
            Stream.of(PRETRAINED), ModelType.mostAccurateFirst().stream().map(ModelOption::of))
        .toList();
  }

  public String title(Translations texts) {
    return pretrained ? texts.get("training.pretrained") : type.name();
  }

  /** Its word in the names of runs. */
  public String kind(LabelKind label) {
    return RunNames.kind(type, pretrained, label);
  }

  /** Whether a run can set the hyperparameter. An encoder sees each picture once, unchanged. */
  public boolean has(HyperparameterDefinition<?> definition) {
    return definition.defaultOf(type).isPresent()
        && (pretrained
            ? definition.group() != HyperparameterDefinition.Group.AUGMENTATION
            : definition != HyperparameterCatalog.ENCODER
                && definition != HyperparameterCatalog.FINE_TUNE);
  }
}
