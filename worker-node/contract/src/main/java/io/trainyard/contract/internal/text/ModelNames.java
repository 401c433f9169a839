package io.trainyard.contract.internal.text;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.search.SearchView;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Names a model by its encoder or else its type, with adapters and trees: "minilm + LoRA" in the
 * window, and elsewhere one word, "minilm+LoRA".
 */
public record ModelNames(Sentences sentences) {
  public static final ModelNames PLAIN = new ModelNames(Sentences.PLAIN);

  public String of(RunView run) {
    if (run.script() != null) {
      return sentences.get("model.script", run.script().spec().title());
    }
    TrainingWork training = run.training();
    String encoder = encoderOf(training.hyperparameters());
    return of(
        training.labelKind(),
        training.model(),
        encoder,
        training.hasAdapters(),
        training.hasTrees());
  }

  public String of(ModelView model) {
    Hyperparameters settings = model.hyperparameters();
    LabelKind label = LabelType.kindOf(Estimate.shareOf(model.estimate()));
    return of(label, model.model(), encoderOf(settings), settings.fineTunes(), settings.trees());
  }

  public String of(SearchView search) {
    ModelType model = search.model();
    if (model == null) {
      return Objects.requireNonNull(search.script()).title();
    }
    if (!search.labelKind().hasBoxes()
        && search.space().containsKey(HyperparameterCatalog.ENCODER.key())) {
      return sentences.get("model.pretrained");
    }
    return of(search.labelKind(), model, search.encoder(), false, false);
  }

  /** A model that finds objects is called a detector, because its model type says nothing. */
  public String of(
      LabelKind label, ModelType type, @Nullable String encoder, boolean adapters, boolean trees) {
    if (label.hasBoxes()) {
      return sentences.get(
          "model.detector",
          Words.safe(Objects.requireNonNullElse(encoder, Encoder.DINOV2_SMALL.key())));
    }
    String name = encoder == null ? type.name() : Words.safe(encoder);
    name = adapters ? sentences.get("model.withAdapters", name) : name;
    return trees ? sentences.get("model.withTrees", name) : name;
  }

  /** Names only the model type, for a list of settings that shows the encoder by itself. */
  public String typeOf(RunView run) {
    return run.asTraining().filter(training -> training.labelKind().hasBoxes()).isPresent()
        ? of(run)
        : run.work().modelName();
  }

  /** The size of the model of a run that has succeeded, as it is exported. */
  public String size(RunView run) {
    long encoder = Encoder.bytesInExport(run.training().hyperparameters());
    String bytes =
        sentences.numbers().bytes(Objects.requireNonNull(run.result()).modelBytes() + encoder);
    return encoder == 0 ? bytes : sentences.get("model.sizeWithEncoder", bytes);
  }

  /** Returns the key of the encoder, or null for a model that is trained from scratch. */
  public static @Nullable String encoderOf(Hyperparameters settings) {
    Object key = settings.additional().get(HyperparameterCatalog.ENCODER.key());
    return key == null || key.equals(Encoder.NONE) ? null : key.toString();
  }
}
