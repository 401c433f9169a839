package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterDefinition.Group;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.Translations;
import java.util.LinkedHashMap;
import java.util.Map;

/** Names and values of the hyperparameters of a run, without most of the defaults. */
final class HyperparameterFacts {
  private HyperparameterFacts() {}

  static Map<String, String> of(Translations language, RunView run) {
    HyperparameterTexts texts = new HyperparameterTexts(language);
    Hyperparameters settings = run.hyperparameters();
    Map<String, String> facts = new LinkedHashMap<>();
    for (HyperparameterDefinition<?> definition : HyperparameterCatalog.all()) {
      boolean always =
          definition.group() == Group.BASIC || definition == HyperparameterCatalog.OPTIMIZER;
      if (always || settings.additional().containsKey(definition.key())) {
        facts.put(texts.label(definition), texts.value(settings.get(definition, run.model())));
      }
    }
    // A newer cluster may have hyperparameters that this window does not know.
    settings
        .additional()
        .forEach(
            (key, value) -> {
              if (HyperparameterCatalog.find(key).isEmpty()) {
                facts.put(key, texts.value(value));
              }
            });
    return facts;
  }
}
