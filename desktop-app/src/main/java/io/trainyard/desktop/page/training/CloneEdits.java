package io.trainyard.desktop.page.training;

import static io.trainyard.desktop.page.training.TrainingRequests.ifChanged;

import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.text.LocalFormats;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/**
 * Tells the user's edits in the form of a clone from what it inherits. Only the edits are sent. The
 * other fields show the parent's values until the master has said what the clone would get.
 */
final class CloneEdits {
  private final NewTrainingViewModel form;
  private final RunView parent;

  /** What the master has last answered for each field. */
  private final Map<StringProperty, Object> answered = new HashMap<>();

  CloneEdits(NewTrainingViewModel form, RunView parent) {
    this.form = form;
    this.parent = parent;
  }

  RunView parent() {
    return parent;
  }

  /**
   * Use it only while the form has no error. If the dataset is unchanged, the clone uses exactly
   * its parent's data, even if another dataset has that name now.
   */
  CloneRequest request(String parentDataset, @Nullable String name) {
    BasicSettings basic = form.basic();
    ModelType model = form.model().get().type();
    // A preview has no name. Without the rate, which changes nothing else, it has its default.
    boolean statesRate = name != null && basic.isEdited(basic.learningRate);
    return new CloneRequest(
        ifChanged(parent.training().model().name(), model.name()),
        ifChanged(parentDataset, form.dataset().get().strip()),
        basic.edited(basic.epochs),
        basic.edited(basic.batchSize),
        statesRate ? LocalFormats.parse(basic.learningRate.get()) : null,
        ifChanged(parent.training().hyperparameters().seed(), BasicSettings.whole(basic.seed)),
        null,
        name,
        name == null ? null : ifChanged(parent.tags(), form.tagList()),
        null,
        additional());
  }

  /** Shows the master's preview of the present edits in the other fields. */
  void follow(Hyperparameters preview) {
    ModelOption model = form.model().get();
    Set<String> edited = additional().keySet();
    form.basic().follow(form.basic().defaultsIn(preview));
    for (HyperparameterDefinition<?> setting : form.additional().offered(model)) {
      Object value = preview.get(setting, model.type());
      if (!edited.contains(setting.key())
          && !value.equals(form.additional().value(setting, model))) {
        answered.put(form.additional().typed(setting, model), value);
        form.additional().set(Map.of(setting.key(), value), model);
      }
    }
  }

  /** A field that is empty or hidden counts as its default, or the clone would inherit a value. */
  private Map<String, Object> additional() {
    ModelOption model = form.model().get();
    AdditionalSettings input = form.additional();
    Map<String, Object> shown = input.request(model);
    Map<String, Object> inherited = parent.training().hyperparameters().additionalFor(model.type());
    Map<String, Object> edits = new TreeMap<>();
    for (HyperparameterDefinition<?> setting : HyperparameterCatalog.additional()) {
      Object usual = setting.defaultOf(model.type()).orElse(null);
      if (usual != null && !LayerSettings.isReplaced(setting, shown)) {
        Object unedited = inherited.getOrDefault(setting.key(), usual);
        Object value = shown.getOrDefault(setting.key(), usual);
        if (!value.equals(answered.getOrDefault(input.typed(setting, model), unedited))) {
          edits.put(setting.key(), value);
        }
      }
    }
    return edits;
  }
}
