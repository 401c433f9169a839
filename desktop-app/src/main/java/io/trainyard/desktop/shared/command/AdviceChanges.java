package io.trainyard.desktop.shared.command;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.score.Remedy;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.Translations;
import java.util.stream.Collectors;
import javafx.scene.control.Label;

/** What a remedy changes, to be read before the click. */
public final class AdviceChanges extends Label {
  public AdviceChanges(Translations texts, Remedy remedy) {
    HyperparameterTexts names = new HyperparameterTexts(texts);
    setText(
        remedy.request().entrySet().stream()
            .map(
                entry ->
                    HyperparameterCatalog.find(entry.getKey())
                            .map(names::label)
                            .orElse(entry.getKey())
                        + ": "
                        + names.value(entry.getValue()))
            .collect(Collectors.joining(" · ")));
    getStyleClass().add("caption");
  }
}
