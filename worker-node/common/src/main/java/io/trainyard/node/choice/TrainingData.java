package io.trainyard.node.choice;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.run.FineTuningRecipe;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.kind.ModelAdvice;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.model.ModelKinds;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.TrainingJob;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A stored dataset, as far as the settings of its runs depend on it.
 *
 * @param mirrorSymmetric tells whether its classes look the same in a mirror. It may read pictures
 */
public record TrainingData(
    DatasetView view, DatasetManifest manifest, BooleanSupplier mirrorSymmetric) {

  /**
   * For a dataset of which only the manifest is known. That is enough for the size of a training.
   */
  public static TrainingData of(String name, DatasetManifest manifest) {
    DatasetView view =
        new DatasetView(
            name,
            name,
            name,
            false,
            Instant.EPOCH,
            manifest.itemShape(),
            manifest.classes(),
            manifest.labels(),
            manifest.training().items(),
            manifest.validation().items(),
            manifest.test().items(),
            0,
            0,
            0,
            0,
            List.of(),
            manifest.kind(),
            List.of(),
            List.of(),
            List.of(),
            /* numberLabel= */ null,
            /* learnedColumns= */ null,
            /* foldsLearnAll= */ null,
            /* tagLabel= */ null,
            /* version= */ null,
            /* allowedChanges= */ null,
            /* submittedBy= */ null,
            BoxLabel.of(manifest.preparation()));
    return new TrainingData(view, manifest, () -> false);
  }

  /**
   * Returns the learning rate, the epochs and the batch size that suit the network and the
   * optimizer of a run.
   */
  public Hyperparameters usualFor(TrainingSpec run) {
    Hyperparameters own = run.hyperparameters();
    String optimizer = own.get(HyperparameterCatalog.OPTIMIZER, run.model());
    GivenSettings given =
        new GivenSettings(
                Map.of(
                    LayerText.KEY,
                    LayerText.AUTO,
                    HyperparameterCatalog.OPTIMIZER.key(),
                    optimizer),
                false)
            .with(own.additional());
    Hyperparameters usual =
        given.encoderInFront().map(this::defaults).orElseGet(() -> defaults(run.model(), given));
    usual = own.fineTunes() ? FineTuningRecipe.inPlaceOf(usual) : usual;
    // SGD does not scale its steps as Adam does, and only the defaults of a convnet allow for that.
    return optimizer.equals("sgd") && !new ConvnetDefaults(this, given).applyTo(run.model())
        ? usual.withLearningRate(
            BigDecimal.valueOf(usual.learningRate()).movePointRight(1).doubleValue())
        : usual;
  }

  /** Returns whether a run has fewer epochs than a default run that takes minutes. */
  public boolean isQuick(TrainingSpec run) {
    return LongRunNotice.isQuick(this, run);
  }

  /** Returns the default hyperparameters of a model type that trains without an encoder. */
  Hyperparameters defaults(ModelType model) {
    return defaults(model, GivenSettings.NONE);
  }

  Hyperparameters defaults(ModelType model, GivenSettings given) {
    ConvnetDefaults convnet = new ConvnetDefaults(this, given);
    if (kind().requiredEncoder().isPresent()) {
      return model == ModelType.MLP
          ? new DetectorRecipes(this, given).standard()
          : Hyperparameters.defaultsOf(model, view);
    } else if (model == ModelType.MLP && given.wantsTabularRecipe()) {
      return TabularRecipe.defaultsFor(view);
    } else if (model == ModelType.MLP && kind().offers(Encoder.Input.TEXTS, shape())) {
      // Hashed words are an embedding, too.
      return defaults(Encoder.MINILM).without(HyperparameterCatalog.ENCODER);
    } else if (convnet.applyTo(model)) {
      return convnet.hyperparameters();
    }
    return kind().canAugment(shape()) && MnistDefaults.suit(view) && !given.wantsConstantRate()
        ? MnistDefaults.of(model)
        : Hyperparameters.defaultsOf(model, view);
  }

  Hyperparameters defaults(Encoder encoder) {
    return kind().requiredEncoder().equals(Optional.of(encoder))
        ? new DetectorRecipes(this, GivenSettings.NONE).standard()
        : Hyperparameters.defaultsOf(encoder, view);
  }

  /** Throws an UnsupportedShapeException if the workers cannot train this network on it. */
  void checkTrainable(ModelType model, Hyperparameters settings) {
    layout(model, settings).checkTrainable();
  }

  public NetworkLayout layout(ModelType model, Hyperparameters settings) {
    ItemShape input = embedding(model, settings).map(Embedding::shape).orElse(shape());
    return NetworkLayout.of(model, input, view.classes(), manifest.preparation(), settings);
  }

  /** Returns a job for the rules that depend on its training items. It cannot be trained. */
  TrainingJob sizedJob(ModelType model, Hyperparameters settings) {
    SplitData items = new Counted(Math.max(1, view.trainingItems()));
    return TrainingJob.of(layout(model, settings), settings, items, items, items);
  }

  private record Counted(long items) implements SplitData {
    @Override
    public BatchLoader shuffled(long seed, int epoch) {
      return inOrder();
    }

    @Override
    public BatchLoader inOrder() {
      throw new IllegalStateException("an estimate must not read the items");
    }
  }

  Optional<Embedding> embedding(ModelType model, Hyperparameters settings) {
    return kind().embedding(model, settings, shape());
  }

  /** Returns the embedding of a run, if every run on this dataset needs one. */
  public Optional<Embedding> requiredEmbedding(TrainingSpec run) {
    return kind().requiredEncoder().flatMap(any -> embedding(run.model(), run.hyperparameters()));
  }

  Optional<SplitEncoder> splitEncoder(Hyperparameters settings) {
    return embedding(ModelType.MLP, settings).flatMap(SplitEncoder::of);
  }

  boolean fits(Encoder encoder) {
    return kind()
        .requiredEncoder()
        .map(encoder::equals)
        .orElseGet(() -> kind().offers(encoder.input(), shape()));
  }

  /** Returns whether the pictures came from a table, so that scripts may pass its settings. */
  boolean hasPicturesOfTable() {
    return Optional.ofNullable(manifest.preparation())
        .filter(Preparation::hasPicturesOfTable)
        .isPresent();
  }

  ItemShape shape() {
    return new ItemShape(view.itemShape());
  }

  ModelAdvice advice(ClusterResources cluster) {
    return kind().advice(view, manifest, cluster::workers);
  }

  ModelKind kind() {
    return ModelKinds.ofDataset(manifest);
  }

  /** Records the kind of label and the version of this dataset in the settings of a run. */
  public TrainingSpec noteIn(TrainingSpec spec) {
    LabelKind label = LabelType.of(view).kind();
    // The name alone will mean a later version.
    return spec.withDataset(view.version() == null ? spec.dataset() : view.pinnedName())
        .withPredict(label);
  }

  /** Returns the defaults of each model type: the best first, and those that cannot train last. */
  List<ModelDefaultsView> modelDefaults() {
    return ModelType.mostAccurateFirst().stream()
        .map(this::describe)
        .sorted(Comparator.comparing(defaults -> defaults.hyperparameters() == null))
        .toList();
  }

  private ModelDefaultsView describe(ModelType model) {
    try {
      Hyperparameters defaults = defaults(model);
      checkTrainable(model, defaults);
      if (kind().folds() == ModelKind.Folds.ALWAYS) {
        defaults = new FoldChoice(this).addTo(model, defaults, GivenSettings.NONE, defaults);
      }
      return new ModelDefaultsView(model, defaults, null, null);
    } catch (TrainyardException e) {
      return new ModelDefaultsView(model, null, e.problem().detail(), e.problem().codedReason());
    }
  }
}
