package io.trainyard.desktop.page.training;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.OneClass;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SuggestedHyperparameters;
import io.trainyard.desktop.control.hyperparameter.SettingCheck;
import io.trainyard.desktop.control.hyperparameter.SettingCheck.Fault;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.shared.choice.ModelOption;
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
  private final HyperparameterTexts texts;
  private final Function<ModelOption, Hyperparameters> defaults;
  private final Map<String, StringProperty> typed = new HashMap<>();
  private final ReadOnlyIntegerWrapper edits = new ReadOnlyIntegerWrapper();
  private @Nullable DatasetView dataset;
  private boolean canFineTune;
  private List<String> encoders = List.of();

  /** {@code defaults} gives the defaults of each model type for the chosen dataset. */
  AdditionalSettings(HyperparameterTexts texts, Function<ModelOption, Hyperparameters> defaults) {
    this.texts = texts;
    this.defaults = defaults;
  }

  void setDataset(@Nullable DatasetView chosen) {
    dataset = chosen;
  }

  /** Sets the encoders to choose from, and forgets a chosen one that is not among them. */
  void setEncoders(List<Encoder> fitting, @Nullable RunView parent) {
    // A clone keeps its settings, and those of a frozen encoder do not suit fine-tuning.
    canFineTune =
        (parent == null || parent.hyperparameters().fineTunes())
            && fitting.stream().anyMatch(Encoder::isTunable);
    encoders = fitting.stream().map(Encoder::key).toList();
    StringProperty chosen = typed(HyperparameterCatalog.ENCODER, ModelOption.PRETRAINED);
    if (!encoders.contains(chosen.get())) {
      chosen.set("");
    }
  }

  /** The options of a choice that suit the dataset. */
  List<String> options(HyperparameterDefinition<?> definition, Choice choice) {
    return definition == HyperparameterCatalog.ENCODER ? encoders : choice.options();
  }

  /** The encoder for the run; empty if it trains from scratch. */
  Optional<Encoder> encoder(ModelOption model) {
    return model.pretrained()
        ? Encoder.find(value(HyperparameterCatalog.ENCODER, model))
        : Optional.empty();
  }

  boolean fineTunes(ModelOption model) {
    return canFineTune
        && model.pretrained()
        && Boolean.parseBoolean(typed(HyperparameterCatalog.FINE_TUNE, model).get());
  }

  /** The number of changes so far, to listen to. */
  ReadOnlyIntegerProperty edits() {
    return edits.getReadOnlyProperty();
  }

  /** The hyperparameters that the model type has and the dataset allows. */
  List<HyperparameterDefinition<?>> offered(ModelOption model) {
    return HyperparameterCatalog.additional().stream()
        .filter(definition -> model.has(definition) && suitsDataset(definition))
        .filter(definition -> definition != HyperparameterCatalog.FINE_TUNE || canFineTune)
        .filter(
            definition -> definition != HyperparameterCatalog.GRADIENT || samplesGradient(model))
        .toList();
  }

  private boolean samplesGradient(ModelOption model) {
    DatasetView known = dataset;
    if (model.pretrained()) {
      return fineTunes(model);
    }
    return known == null
        || (KindViews.of(known.kind()).offersAugmentation()
            && LabelType.of(known) instanceof OneClass);
  }

  private boolean suitsDataset(HyperparameterDefinition<?> definition) {
    DatasetView known = dataset;
    if (known == null) {
      return true;
    }
    if (LabelType.of(known).obstacleTo(definition).isPresent()
        || (definition == HyperparameterCatalog.ANSWER && KindViews.of(known.kind()).forecasts())) {
      return false;
    }
    return switch (definition.group()) {
      case AUGMENTATION -> KindViews.of(known.kind()).offersAugmentation();
      case STOPPING -> known.validationItems() > 0;
      case BASIC, NETWORK, LEARNING -> true;
    };
  }

  /** What the user has typed. Each model type has its own value if the defaults differ. */
  StringProperty typed(HyperparameterDefinition<?> definition, ModelOption model) {
    boolean shared =
        Stream.of(ModelType.values())
                .map(definition::defaultOf)
                .flatMap(Optional::stream)
                .distinct()
                .count()
            == 1;
    return typed.computeIfAbsent(
        shared ? definition.key() : definition.key() + " " + model, key -> newInput());
  }

  private StringProperty newInput() {
    StringProperty input = new SimpleStringProperty("");
    input.addListener((o, before, now) -> edits.set(edits.get() + 1));
    return input;
  }

  /** The value for a run without input. */
  <T> T usual(HyperparameterDefinition<T> definition, ModelOption model) {
    return defaults.apply(model).get(definition, model.type());
  }

  /** The value for the run; the default as long as the input is invalid. */
  <T> T value(HyperparameterDefinition<T> definition, ModelOption model) {
    return HyperparameterTexts.parse(definition, typed(definition, model).get())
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
    DatasetView known = dataset;
    Map<String, Object> all =
        known == null || model.pretrained() ? Map.of() : SuggestedHyperparameters.of(known);
    return request(model).entrySet().containsAll(all.entrySet()) ? Map.of() : all;
  }

  private String textOf(Object value) {
    return value instanceof Boolean ? value.toString() : texts.value(value);
  }
}
