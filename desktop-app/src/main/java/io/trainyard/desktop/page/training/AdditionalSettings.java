package io.trainyard.desktop.page.training;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SuggestedHyperparameters;
import io.trainyard.desktop.control.hyperparameter.SettingCheck;
import io.trainyard.desktop.control.hyperparameter.SettingCheck.Fault;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.ModelOptions;
import io.trainyard.desktop.text.HyperparameterTexts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/**
 * The input for the hyperparameters of {@link HyperparameterCatalog#additional}. An empty value
 * stands for the default.
 */
final class AdditionalSettings {
  private static final List<String> METHOD = List.of("encoder", "recipe", "trees", "folds");

  private final HyperparameterTexts texts;
  private final Function<ModelOption, Hyperparameters> defaults;
  private final Map<String, StringProperty> typed = new HashMap<>();

  /** Valid until the next change. The page asks dozens of times whenever it redraws. */
  private final Map<ModelOption, List<HyperparameterDefinition<?>>> offered = new HashMap<>();

  private final ReadOnlyIntegerWrapper edits = new ReadOnlyIntegerWrapper();
  private ModelOptions options = ModelOptions.UNKNOWN;
  private @Nullable RunView parent;
  private List<String> encoders = List.of();

  /** {@code defaults} gives the defaults of each model type for the chosen dataset. */
  AdditionalSettings(HyperparameterTexts texts, Function<ModelOption, Hyperparameters> defaults) {
    this.texts = texts;
    this.defaults = defaults;
  }

  /** Sets what the dataset allows, and forgets a chosen encoder that does not fit it. */
  void use(ModelOptions known, List<Encoder> fitting, @Nullable RunView cloned) {
    offered.clear();
    options = known;
    parent = cloned;
    encoders = fitting.stream().map(Encoder::key).toList();
    StringProperty chosen = typed(HyperparameterCatalog.ENCODER, ModelOption.PRETRAINED);
    if (!encoders.contains(chosen.get())) {
      chosen.set("");
    }
  }

  /** The options of a choice that suit the dataset. */
  List<String> options(HyperparameterDefinition<?> definition, ModelOption model) {
    if (!(definition.type() instanceof HyperparameterType.Choice)) {
      return List.of();
    }
    return definition == HyperparameterCatalog.ENCODER
        ? encoders
        : options.optionsOf(definition, model, method(model));
  }

  /** The encoder for the run; empty if it trains from scratch. */
  Optional<Encoder> encoder(ModelOption model) {
    return model.pretrained()
        ? Encoder.find(value(HyperparameterCatalog.ENCODER, model))
        : Optional.empty();
  }

  boolean fineTunes(ModelOption model) {
    return Boolean.parseBoolean(typed(HyperparameterCatalog.FINE_TUNE, model).get())
        && canFineTune(model);
  }

  private boolean canFineTune(ModelOption model) {
    // A clone keeps its settings, and those of a frozen encoder do not suit fine-tuning.
    if (!model.pretrained() || parent != null) {
      return model.pretrained()
          && parent != null
          && parent.training().hyperparameters().fineTunes();
    }
    Hyperparameters frozen = options.defaultsOf(model);
    String encoder = typed(HyperparameterCatalog.ENCODER, model).get();
    return options
        .applicableTo(
            model, encoder.isEmpty() ? frozen : frozen.with(HyperparameterCatalog.ENCODER, encoder))
        .contains(HyperparameterCatalog.FINE_TUNE);
  }

  /** The number of changes so far, to listen to. */
  ReadOnlyIntegerProperty edits() {
    return edits.getReadOnlyProperty();
  }

  /** The hyperparameters that apply to the dataset, the model and the input so far. */
  List<HyperparameterDefinition<?>> offered(ModelOption model) {
    return offered.computeIfAbsent(model, this::findOffered);
  }

  private List<HyperparameterDefinition<?>> findOffered(ModelOption model) {
    List<HyperparameterDefinition<?>> applicable = options.applicableTo(model, method(model));
    return HyperparameterCatalog.additional().stream()
        .filter(definition ->
            definition == HyperparameterCatalog.FINE_TUNE
                ? canFineTune(model)
                : applicable.contains(definition) || isInherited(definition, model))
        .toList();
  }

  /** The settings on which it depends which others apply. */
  private Hyperparameters method(ModelOption model) {
    Hyperparameters settings =
        defaults
            .apply(model)
            .with(HyperparameterCatalog.LAYERS, value(HyperparameterCatalog.LAYERS, model));
    return model.pretrained()
        ? settings
            .with(HyperparameterCatalog.ENCODER, value(HyperparameterCatalog.ENCODER, model))
            .with(HyperparameterCatalog.FINE_TUNE, fineTunes(model))
        : settings;
  }

  /** A clone on the same data keeps what its parent has set, even if few runs need it. */
  private boolean isInherited(HyperparameterDefinition<?> definition, ModelOption model) {
    RunView run = parent;
    DatasetView dataset = options.dataset();
    return run != null
        && dataset != null
        && dataset.id().equals(run.datasetId())
        && model.equals(ModelOption.of(run.training().model(), run.training().hyperparameters()))
        && run.training().hyperparameters().additional().containsKey(definition.key())
        && !LayerSettings.isReplaced(definition, method(model).additional());
  }

  /**
   * What the user has typed. Each model has its own layers, and its own value if defaults differ.
   */
  StringProperty typed(HyperparameterDefinition<?> definition, ModelOption model) {
    boolean shared =
        Stream.of(ModelType.values())
                .map(definition::defaultOf)
                .flatMap(Optional::stream)
                .distinct()
                .count()
            == 1;
    return typed.computeIfAbsent(
        shared && definition != HyperparameterCatalog.LAYERS
            ? definition.key()
            : definition.key() + " " + model,
        key -> newInput());
  }

  private StringProperty newInput() {
    StringProperty input = new SimpleStringProperty("");
    input.addListener((o, before, now) -> {
      offered.clear();
      edits.set(edits.get() + 1);
    });
    return input;
  }

  /** The value for a run without input. */
  <T> T usual(HyperparameterDefinition<T> definition, ModelOption model) {
    return defaults.apply(model).get(definition, model.type());
  }

  /** The value for the run; the default as long as the input is invalid. */
  <T> T value(HyperparameterDefinition<T> definition, ModelOption model) {
    return Optional.of(typed(definition, model).get())
        .filter(input -> !input.isBlank())
        .flatMap(input -> HyperparameterTexts.parse(definition, input))
        .orElseGet(() -> usual(definition, model));
  }

  Optional<Fault> error(HyperparameterDefinition<?> definition, ModelOption model) {
    String input = typed(definition, model).get();
    return input.isBlank() || HyperparameterTexts.parse(definition, input).isPresent()
        ? Optional.empty()
        : Optional.of(
            SettingCheck.blocking("hyperparameter.enter", texts.allowed(definition.type())));
  }

  Optional<Fault> firstError(ModelOption model) {
    return offered(model).stream()
        .flatMap(definition -> error(definition, model).stream())
        .findFirst();
  }

  /** The values that differ from the defaults of the model type or of the dataset. */
  Map<String, Object> request(ModelOption model) {
    Map<String, Object> values = new TreeMap<>();
    for (HyperparameterDefinition<?> definition : offered(model)) {
      Object value = value(definition, model);
      if (!definition.defaultOf(model.type()).equals(Optional.of(value))
          || !usual(definition, model).equals(value)) {
        values.put(definition.key(), value);
      }
    }
    return values;
  }

  /** The values that the user has changed. */
  Map<String, Object> changed(ModelOption model) {
    return offered(model).stream()
        .filter(definition -> !value(definition, model).equals(usual(definition, model)))
        .collect(
            Collectors.toMap(
                HyperparameterDefinition::key, definition -> value(definition, model)));
  }

  /** The input for the time, which all models share. */
  StringProperty time() {
    return typed(HyperparameterCatalog.TIME, ModelOption.PRETRAINED);
  }

  /** Whether the input asks for a time budget, even if the selected model can follow none. */
  boolean asksForTime() {
    return !TimeText.canonical(time().get()).orElse(TimeText.STANDARD).equals(TimeText.STANDARD);
  }

  boolean offersTime(ModelOption model) {
    return !options.applicable().isEmpty() && offered(model).contains(HyperparameterCatalog.TIME);
  }

  boolean isTimed(ModelOption model) {
    return asksForTime() && offersTime(model);
  }

  /** The changes and the method. With a time, the master chooses whatever is not stated. */
  Map<String, Object> stated(ModelOption model) {
    Map<String, Object> values = request(model);
    values.keySet().retainAll(METHOD);
    values.putAll(changed(model));
    return values;
  }

  /** A preview repeats the changed values that it was asked about, so their defaults stay. */
  Hyperparameters defaultsIn(Hyperparameters preview, ModelOption model) {
    Hyperparameters settings = preview;
    for (HyperparameterDefinition<?> setting : offered(model)) {
      if (setting != HyperparameterCatalog.TIME && !options.dependent().contains(setting.key())) {
        settings = withUsualIfChanged(settings, setting, model);
      }
    }
    return settings;
  }

  private <T> Hyperparameters withUsualIfChanged(
      Hyperparameters settings, HyperparameterDefinition<T> setting, ModelOption model) {
    T usual = usual(setting, model);
    return value(setting, model).equals(usual) ? settings : settings.with(setting, usual);
  }

  /** Replaces the input by these values, by key; the others get their defaults. */
  void fill(Map<String, Object> values, ModelOption model) {
    typed.values().forEach(input -> input.set(""));
    set(values, model);
  }

  /** Enters these values, by key, and keeps the rest of the input. */
  void set(Map<String, Object> values, ModelOption model) {
    for (HyperparameterDefinition<?> definition : HyperparameterCatalog.additional()) {
      Object value = values.get(definition.key());
      if (value != null) {
        boolean usual = model.has(definition) && value.equals(usual(definition, model));
        typed(definition, model).set(usual ? "" : textOf(value));
      }
    }
  }

  /** Values that are no defaults but may improve the accuracy, unless they are entered already. */
  Map<String, Object> suggestions(ModelOption model) {
    DatasetView known = options.dataset();
    Map<String, Object> all =
        known == null || model.pretrained() ? Map.of() : SuggestedHyperparameters.of(known);
    return request(model).entrySet().containsAll(all.entrySet()) ? Map.of() : all;
  }

  private String textOf(Object value) {
    return value instanceof Boolean ? value.toString() : texts.value(value);
  }
}
