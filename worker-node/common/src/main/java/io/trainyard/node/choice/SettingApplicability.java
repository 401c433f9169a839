package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ApplicableSettings;
import io.trainyard.contract.run.FineTuningRecipe;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.DecimalNumber;
import io.trainyard.contract.run.HyperparameterType.Layers;
import io.trainyard.contract.run.HyperparameterType.Switch;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds out which settings apply to a dataset. It tries a value of each on {@link
 * DatasetCompatibility}, so that forms and submissions cannot disagree.
 */
record SettingApplicability(TrainingData data, ModelType model, Hyperparameters defaults) {

  static List<ApplicableSettings> of(TrainingData data) {
    Stream<SettingApplicability> fromScratch =
        ModelType.mostAccurateFirst().stream()
            .map(model -> new SettingApplicability(data, model, data.defaults(model)));
    Stream<SettingApplicability> pretrained =
        Stream.of(Encoder.values())
            .filter(data::fits)
            .map(data::defaults)
            .flatMap(frozen -> Stream.of(frozen, FineTuningRecipe.inPlaceOf(frozen)))
            .map(settings -> new SettingApplicability(data, ModelType.MLP, settings));
    return Stream.concat(fromScratch, pretrained)
        .filter(way -> way.accepts(way.defaults))
        .map(SettingApplicability::describe)
        .toList();
  }

  private ApplicableSettings describe() {
    List<String> keys = new ArrayList<>();
    Map<String, List<String>> options = new HashMap<>();
    for (HyperparameterDefinition<?> setting : HyperparameterCatalog.additional()) {
      if (setting.defaultOf(model).isEmpty() || !hasEffect(setting)) {
        continue;
      }
      List<String> tried = valuesToTry(setting);
      List<String> accepted = tried.stream().filter(value -> accepts(setting, value)).toList();
      boolean choice = setting.type() instanceof Choice;
      // Even the only encoder is listed, because a request must name it.
      if (accepted.size() > (choice ? 1 : 0) || setting == HyperparameterCatalog.ENCODER) {
        keys.add(setting.key());
        if (choice && !accepted.equals(tried)) {
          options.put(setting.key(), accepted);
        }
      }
    }
    String encoder = Encoder.of(defaults).map(Encoder::key).orElse(Encoder.NONE);
    return new ApplicableSettings(model, encoder, defaults.fineTunes(), keys, options);
  }

  /** Submissions may have these settings anywhere, but they matter only here. */
  private boolean hasEffect(HyperparameterDefinition<?> setting) {
    if (setting == HyperparameterCatalog.GRADIENT) {
      return defaults.fineTunes() || data.layout(model, defaults).classifiesPictures();
    } else if (setting == HyperparameterCatalog.RECIPE) {
      return !data.kind().columns().isEmpty() && data.embedding(model, defaults).isEmpty();
    } else if (setting == HyperparameterCatalog.MIRROR_AVERAGING) {
      return accepts(HyperparameterCatalog.MIRROR, "true");
    } else if (setting == HyperparameterCatalog.TIME) {
      return TimeBudget.appliesTo(TaskRequest.DEFAULTS.toSpec(model, defaults), data);
    } else if (setting == HyperparameterCatalog.ENCODER) {
      return Encoder.of(defaults).isPresent();
    }
    return setting != HyperparameterCatalog.KEEP || data.view().validationItems() > 0;
  }

  /** Returns all options of a choice, or else one small value that is not the default. */
  private List<String> valuesToTry(HyperparameterDefinition<?> setting) {
    HyperparameterType<?> type = setting.type();
    return switch (type) {
      case Choice choice -> choice.options();
      case HyperparameterType.Time _ -> List.of("1m");
      case Layers _ -> {
        boolean detector = data.kind().requiredEncoder().isPresent();
        yield List.of(detector ? "conv 2" : model == ModelType.LSTM ? "lstm 2" : "dense 2");
      }
      case Switch _ ->
          List.of(String.valueOf(!setting.defaultOf(model).orElseThrow().equals(true)));
      default -> List.of(type instanceof DecimalNumber ? "0.1" : "2");
    };
  }

  private <T> boolean accepts(HyperparameterDefinition<T> setting, String value) {
    Hyperparameters base =
        setting == HyperparameterCatalog.FINE_TUNE
            ? FineTuningRecipe.inPlaceOf(defaults)
            : defaults;
    return accepts(base.with(setting, setting.fromText(value)));
  }

  private boolean accepts(Hyperparameters settings) {
    try {
      DatasetCompatibility.check(
          TaskRequest.ofDataset(data.view().id()).toSpec(model, settings), data);
      return true;
    } catch (TrainyardException refused) {
      return false;
    }
  }
}
