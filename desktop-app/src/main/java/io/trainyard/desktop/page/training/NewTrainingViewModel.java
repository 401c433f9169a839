package io.trainyard.desktop.page.training;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.FineTuningRecipe;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.RunFieldLimits;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.control.hyperparameter.SettingCheck;
import io.trainyard.desktop.control.hyperparameter.SettingCheck.Fault;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.ModelOptions;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.Translations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/**
 * The input for a new training and its validation. Fields that the user has not edited follow the
 * defaults of the chosen dataset and model.
 */
final class NewTrainingViewModel {
  private final Translations texts;
  private final BasicSettings basic;
  private final AdditionalSettings additional;
  private final ObjectProperty<ModelOption> model =
      new SimpleObjectProperty<>(ModelOptions.UNKNOWN.best());
  private final StringProperty dataset = new SimpleStringProperty(TaskRequest.DEFAULT_DATASET);
  private final StringProperty name = new SimpleStringProperty("");
  private final StringProperty tags = new SimpleStringProperty("");

  /** The master's last completion of the settings of each model. */
  private final Map<ModelOption, Hyperparameters> previews = new HashMap<>();

  private ModelOptions options = ModelOptions.UNKNOWN;

  private boolean modelChosen;

  private long items;
  private @Nullable CloneEdits clone;

  NewTrainingViewModel(Translations texts) {
    this.texts = texts;
    this.basic = new BasicSettings(texts.formats());
    this.additional =
        new AdditionalSettings(new HyperparameterTexts(texts), this::additionalDefaults);
    basic.reset(options.defaultsOf(model.get()));
    dataset.addListener((o, before, now) -> datasetChanged());
    model.addListener((o, before, now) -> updateUneditedFields());
    additional
        .typed(HyperparameterCatalog.FINE_TUNE, ModelOption.PRETRAINED)
        .addListener((o, before, now) -> updateUneditedFields());
    additional.time().addListener((o, before, now) -> updateUneditedFields());
  }

  /** What suits one dataset rarely suits another. Only a clone takes its settings along. */
  private void datasetChanged() {
    previews.clear();
    if (clone == null) {
      modelChosen = false;
      resetSettings();
    }
  }

  private void resetSettings() {
    basic.reset(options.defaultsOf(model.get()));
    additional.fill(Map.of(), model.get());
  }

  /**
   * Uses the defaults for the chosen dataset, and selects the recommended model unless the user has
   * chosen one that suits it.
   *
   * @param trainingItems number of training items; 0 if the dataset is not stored yet
   */
  void useDefaults(ModelOptions fitting, long trainingItems) {
    items = trainingItems;
    options = fitting;
    additional.use(options, encoders(), parent().orElse(null));
    if (!suitsDataset(model.get()) || (!modelChosen && !fitting.models().isEmpty())) {
      modelChosen = false;
      model.set(fitting.best());
    }
    updateUneditedFields();
  }

  /** Until the dataset of a clone is known, its encoder is taken to fit. */
  private List<Encoder> encoders() {
    return options.dataset() == null ? parentEncoder().stream().toList() : options.encoders();
  }

  private Optional<Encoder> parentEncoder() {
    return parent().flatMap(run -> run.work().encoder());
  }

  /** Selects a model for the user, unless it does not suit the dataset. */
  void choose(ModelOption option) {
    if (suitsDataset(option)) {
      modelChosen = true;
      model.set(option);
    }
  }

  boolean offers(ModelOption option) {
    return option.pretrained() ? !encoders().isEmpty() : options.offers(option);
  }

  private boolean suitsDataset(ModelOption option) {
    return offers(option) && unsuitableReason(option).isEmpty();
  }

  /** Why a model type does not suit the dataset; empty if it can. */
  Optional<String> unsuitableReason(ModelOption option) {
    return options.reasonAgainst(option).flatMap(known -> ReasonTexts.of(texts, known));
  }

  boolean isRecommended(ModelOption option) {
    return options.recommendation() != null && option.equals(options.best());
  }

  /** Whether the option is recommended, and its card still has the recommended settings. */
  boolean isRecommendedAsShown(ModelOption option) {
    Hyperparameters best = options.defaultsOf(option);
    return isRecommended(option)
        && additional.offered(option).stream()
            .allMatch(setting ->
                additional.value(setting, option).equals(best.get(setting, option.type())));
  }

  /** Why the master recommends the selected model and encoder; empty if it recommends others. */
  Optional<ModelChoice> choice() {
    return Optional.ofNullable(options.recommendation())
        .filter(best -> clone == null && isRecommended(model.get()))
        .filter(best -> Encoder.of(best.hyperparameters()).equals(additional.encoder(model.get())))
        .flatMap(best ->
            new ChangedSettings(additional.changed(model.get()).keySet(), !hasDefaultSettings())
                .stillValid(best.choice()));
  }

  private boolean hasDefaultSettings() {
    return basic.hasDefaults() && additional.changed(model.get()).isEmpty();
  }

  boolean usesTabularRecipe() {
    return TabularRecipe.NAME.equals(
        additional.request(model.get()).get(HyperparameterCatalog.RECIPE.key()));
  }

  boolean growsTrees() {
    return Boolean.TRUE.equals(
        additional.request(model.get()).get(HyperparameterCatalog.TREES.key()));
  }

  long folds() {
    return additional.value(HyperparameterCatalog.FOLDS, model.get());
  }

  /** The models of a race. Encoding may take long, so an encoder needs a reason to take part. */
  List<ModelOption> racers() {
    return ModelOption.all().stream()
        .filter(this::suitsDataset)
        .filter(
            option -> !option.pretrained() || isRecommended(option) || option.equals(model.get()))
        .toList();
  }

  /** For a clone, the settings that its parent did not state have the model type's defaults. */
  private Hyperparameters additionalDefaults(ModelOption option) {
    RunView run = parent().orElse(null);
    if (run == null
        || !option.equals(
            ModelOption.of(run.training().model(), run.training().hyperparameters()))) {
      return defaultsOf(option);
    }
    Hyperparameters usual = Hyperparameters.defaultsOf(option.type());
    Map<String, Object> encoder =
        parentEncoder()
            .filter(encoders()::contains)
            .or(() -> Encoder.of(options.defaultsOf(option)))
            .map(
                chosen -> Map.<String, Object>of(HyperparameterCatalog.ENCODER.key(), chosen.key()))
            .orElse(Map.of());
    return new Hyperparameters(
        usual.epochs(), usual.batchSize(), usual.learningRate(), usual.seed(), encoder);
  }

  private void updateUneditedFields() {
    if (additional.isTimed(model.get())) {
      basic.revertEpochs();
    }
    if (clone == null) {
      basic.follow(defaultsOf(model.get()));
    }
  }

  /** Follows the defaults that the master has for the present settings of a model. */
  void fitDefaults(ModelOption option, Hyperparameters completed) {
    Hyperparameters chosen = additional.defaultsIn(completed, option);
    Hyperparameters fitted = option.equals(model.get()) ? basic.defaultsIn(chosen) : chosen;
    if (clone == null && !fitted.equals(previews.put(option, fitted))) {
      // Other layers need other settings.
      additional.use(options, encoders(), null);
      updateUneditedFields();
    }
  }

  Hyperparameters defaultsOf(ModelOption option) {
    Hyperparameters usual = options.defaultsOf(option);
    boolean tunes = additional.fineTunes(option);
    if (tunes) {
      usual = FineTuningRecipe.inPlaceOf(usual).without(HyperparameterCatalog.FINE_TUNE);
    }
    Hyperparameters preview = previews.get(option);
    return preview == null
            || preview.fineTunes() != tunes
            || (TimeText.secondsOf(preview) > 0 && !additional.asksForTime())
        ? usual
        : options.fit(usual, preview);
  }

  boolean hasPreview(ModelOption option) {
    return previews.containsKey(option);
  }

  /** Fills the form with the settings of a run to clone, and the listed name of its dataset. */
  void fillFrom(RunView run, String datasetName) {
    clone = new CloneEdits(this, run);
    previews.clear();
    modelChosen = true;

    model.set(ModelOption.of(run.training().model(), run.training().hyperparameters()));
    dataset.set(datasetName);
    basic.reset(run.training().hyperparameters());
    additional.use(options, encoders(), run);
    additional.fill(run.training().hyperparameters().additional(), model.get());
    name.set("");
    tags.set(String.join(", ", run.tags()));
  }

  /** Returns the run to clone, if any. */
  Optional<RunView> parent() {
    return cloneEdits().map(CloneEdits::parent);
  }

  Optional<CloneEdits> cloneEdits() {
    return Optional.ofNullable(clone);
  }

  /** The next training is not a clone and starts with the defaults. */
  void forgetParent() {
    if (clone != null) {
      clone = null;
      resetSettings();
      useDefaults(options, items);
    }
  }

  ObjectProperty<ModelOption> model() {
    return model;
  }

  StringProperty dataset() {
    return dataset;
  }

  StringProperty epochs() {
    return basic.epochs;
  }

  StringProperty batchSize() {
    return basic.batchSize;
  }

  StringProperty learningRate() {
    return basic.learningRate;
  }

  StringProperty seed() {
    return basic.seed;
  }

  BasicSettings basic() {
    return basic;
  }

  AdditionalSettings additional() {
    return additional;
  }

  StringProperty name() {
    return name;
  }

  StringProperty tags() {
    return tags;
  }

  Optional<Fault> epochsError() {
    return SettingCheck.epochs(basic.epochs.get(), 0);
  }

  Optional<Fault> batchError() {
    return SettingCheck.batchSize(basic.batchSize.get(), items);
  }

  Optional<Fault> seedError() {
    return SettingCheck.seed(basic.seed.get());
  }

  Optional<Fault> rateError() {
    return SettingCheck.learningRate(basic.learningRate.get());
  }

  Optional<Fault> nameError() {
    return name.get().strip().length() > RunFieldLimits.MAX_NAME_LENGTH
        ? Optional.of(SettingCheck.blocking("training.fault.name"))
        : Optional.empty();
  }

  Optional<Fault> tagsError() {
    List<String> all = tagList();
    return all.size() > RunFieldLimits.MAX_TAGS
            || all.stream().anyMatch(tag -> tag.length() > RunFieldLimits.MAX_TAG_LENGTH)
        ? Optional.of(SettingCheck.blocking("training.fault.tags"))
        : Optional.empty();
  }

  Optional<Fault> datasetError() {
    return dataset.get() == null || dataset.get().isBlank()
        ? Optional.of(SettingCheck.blocking("training.fault.dataset"))
        : Optional.empty();
  }

  private Optional<Fault> modelError() {
    return unsuitableReason(model.get()).isEmpty()
        ? Optional.empty()
        : Optional.of(SettingCheck.blocking("training.fault.model"));
  }

  /** An error of the model type or the dataset, which no field marks. */
  Optional<Fault> choiceError() {
    return datasetError().or(this::modelError);
  }

  /** The first error that prevents the start. */
  Optional<Fault> firstError() {
    return Stream.of(
            choiceError(),
            epochsError(),
            batchError(),
            rateError(),
            seedError(),
            nameError(),
            tagsError(),
            additional.firstError(model.get()))
        .flatMap(Optional::stream)
        .filter(Fault::blocking)
        .findFirst();
  }

  List<String> tagList() {
    return SettingCheck.tags(tags.get()).stream().distinct().toList();
  }

  /** Iterations per epoch; empty if unknown. */
  Optional<Long> iterationsPerEpoch() {
    // Each fold trains on other items than the training split.
    if (items <= 0 || batchError().isPresent() || folds() > 1) {
      return Optional.empty();
    }
    long batch = BasicSettings.whole(basic.batchSize);
    return Optional.of((items + batch - 1) / batch);
  }

  ModelOptions options() {
    return options;
  }

  TrainingRequests requests() {
    return new TrainingRequests(this);
  }
}
