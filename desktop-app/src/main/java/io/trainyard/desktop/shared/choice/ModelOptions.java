package io.trainyard.desktop.shared.choice;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.ApplicableSettings;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.desktop.label.LabelPresenters;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What can be trained on a dataset, with which defaults, and what the master recommends.
 *
 * @param dataset null if it is not stored yet
 * @param models the best model type from scratch comes first
 * @param recommendation null if the dataset is not stored yet
 * @param expected null if the dataset is not stored yet
 * @param applicable empty until the master has answered
 * @param dependent the keys of the settings whose defaults follow from others
 */
public record ModelOptions(
    @Nullable DatasetView dataset,
    List<ModelDefaultsView> models,
    @Nullable Recommendation recommendation,
    @Nullable ExpectedTimes expected,
    List<ApplicableSettings> applicable,
    List<String> dependent) {
  /** The options for a dataset that is not stored yet. */
  public static final ModelOptions UNKNOWN =
      new ModelOptions(null, List.of(), null, null, List.of(), List.of());

  public ModelOptions {
    models = List.copyOf(models);
    applicable = List.copyOf(applicable);
    dependent = List.copyOf(dependent);
  }

  public static ModelOptions of(DatasetView dataset, DatasetDefaultsView defaults) {
    return new ModelOptions(
        dataset,
        defaults.models(),
        defaults.recommended(),
        defaults.expected(),
        defaults.applicable(),
        defaults.rules().dependent());
  }

  /**
   * For a dataset that is not stored yet, only the defaults and the settings that apply are
   * certain.
   */
  public static ModelOptions ofPlanned(DatasetDefaultsView defaults) {
    return new ModelOptions(
        null, defaults.models(), null, null, defaults.applicable(), defaults.rules().dependent());
  }

  /**
   * Replaces the dependent defaults by those of the master's preview of a request without them. All
   * defaults depend on a time budget.
   */
  public Hyperparameters fit(Hyperparameters usual, Hyperparameters preview) {
    Hyperparameters base =
        TimeText.secondsOf(preview) > 0 ? preview.without(HyperparameterCatalog.TIME) : usual;
    Map<String, Object> fitted = new HashMap<>(base.additional());
    dependent.forEach(key -> fitted.compute(key, (same, old) -> preview.additional().get(key)));
    return new Hyperparameters(
        preview.epochs(), preview.batchSize(), preview.learningRate(), usual.seed(), fitted);
  }

  /** The option to select for a user who has chosen none. */
  public ModelOption best() {
    if (recommendation != null) {
      return ModelOption.of(recommendation.model(), recommendation.hyperparameters());
    }
    return ModelOption.of(models.isEmpty() ? ModelType.CNN : models.get(0).model());
  }

  /** The encoders that take the items of the dataset. */
  public List<Encoder> encoders() {
    return Stream.of(Encoder.values()).filter(this::fits).toList();
  }

  private boolean fits(Encoder encoder) {
    return dataset != null
        && recommendation != null
        && (Encoder.of(recommendation.hyperparameters()).equals(Optional.of(encoder))
            || applicable.stream().anyMatch(way -> way.encoder().equals(encoder.key())));
  }

  /**
   * The additional hyperparameters that matter to a run with these settings. If the master does not
   * say which, they are all that the option has.
   */
  public List<HyperparameterDefinition<?>> applicableTo(
      ModelOption option, Hyperparameters settings) {
    Optional<ApplicableSettings> known = find(option, settings);
    return HyperparameterCatalog.additional().stream()
        .filter(option::has)
        .filter(setting -> known.map(way -> way.keys().contains(setting.key())).orElse(true))
        .filter(setting -> !LayerSettings.isReplaced(setting, settings.additional()))
        .toList();
  }

  /** The options of a choice that the master accepts with these settings. */
  public List<String> optionsOf(
      HyperparameterDefinition<?> setting, ModelOption option, Hyperparameters settings) {
    if (setting == HyperparameterCatalog.ENCODER) {
      return encoders().stream().map(Encoder::key).toList();
    }
    return find(option, settings)
        .map(way -> way.options().get(setting.key()))
        .orElse(setting.type() instanceof Choice choice ? choice.options() : List.of());
  }

  private Optional<ApplicableSettings> find(ModelOption option, Hyperparameters settings) {
    return applicable.stream().filter(way -> way.describes(option.type(), settings)).findFirst();
  }

  /** Whether a form lists the option. It lists an unsuitable model type with its reason. */
  public boolean offers(ModelOption option) {
    return option.pretrained() ? !encoders().isEmpty() : !label().hasBoxes();
  }

  /** What the dataset predicts; the usual kind while it is unknown. */
  public LabelKind label() {
    return dataset == null ? LabelPresenters.USUAL : LabelType.of(dataset).kind();
  }

  /** What the master says about a model type that does not suit the dataset. */
  public Optional<ModelDefaultsView> reasonAgainst(ModelOption option) {
    return fromScratch(option).filter(known -> known.reason() != null);
  }

  /** The settings of a run without input; with a pretrained option, they name the encoder. */
  public Hyperparameters defaultsOf(ModelOption option) {
    if (recommendation != null && option.equals(best())) {
      return recommendation.hyperparameters();
    } else if (dataset != null && option.pretrained() && offers(option)) {
      return Hyperparameters.defaultsOf(encoders().get(0), dataset);
    }
    return fromScratch(option)
        .map(ModelDefaultsView::hyperparameters)
        .orElseGet(() -> Hyperparameters.defaultsOf(option.type()));
  }

  /**
   * About how long the option takes without helpers, as a trial; empty if the master does not say.
   */
  public Optional<Duration> timeAloneOf(ModelOption option) {
    ExpectedTimes times =
        expected == null || expected.alone() == null ? expected : expected.alone();
    if (times == null || (option.pretrained() && !option.equals(best()))) {
      return Optional.empty();
    }
    return option.equals(best())
        ? Optional.of(Duration.ofSeconds(times.recommendedSeconds()))
        : Optional.ofNullable(times.fromScratchSeconds().get(option.type()))
            .map(Duration::ofSeconds);
  }

  private Optional<ModelDefaultsView> fromScratch(ModelOption option) {
    return models.stream()
        .filter(known -> ModelOption.of(known.model()).equals(option))
        .findFirst();
  }
}
