package io.trainyard.desktop.page.runs;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.shared.runs.RunSetting;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** All settings by which runs can be grouped and charted. Immutable. */
final class RunSettings {
  private final List<RunSetting> all;

  RunSettings(Translations texts, Supplier<DatasetNames> datasets) {
    HyperparameterTexts names = new HyperparameterTexts(texts);
    List<RunSetting> settings = new ArrayList<>();
    settings.add(
        new RunSetting(
            "model", texts.get("runs.column.model"), texts.modelNames()::of, Object::toString));
    settings.add(
        new RunSetting(
            "dataset",
            texts.get("runs.column.dataset"),
            run -> run.asTraining().isPresent() ? datasets.get().of(run) : null,
            Object::toString));
    for (HyperparameterDefinition<?> definition : HyperparameterCatalog.all()) {
      settings.add(
          new RunSetting(
              definition.key(),
              names.label(definition),
              run -> run.work().setting(definition.key()),
              names::value));
    }
    this.all = List.copyOf(settings);
  }

  /** The settings with at least two values among these runs. */
  List<RunSetting> differing(List<RunView> runs) {
    return all.stream()
        .filter(setting -> runs.stream().map(setting::textOf).distinct().limit(2).count() > 1)
        .toList();
  }

  Optional<RunSetting> find(String id) {
    return all.stream().filter(setting -> setting.id().equals(id)).findFirst();
  }
}
