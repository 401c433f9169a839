package io.trainyard.desktop.shared.model;

import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.kind.all.KindViews;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a model needs for a prediction, and how well it recognises each class.
 *
 * @param inputs null until they are loaded
 * @param classes empty during training
 * @param row the first row of its table; empty for other data, and if the dataset is gone
 */
record ModelDetails(
    @Nullable ModelInputs inputs, List<ClassAccuracy> classes, Map<String, String> row) {
  static final ModelDetails UNKNOWN = new ModelDetails(null, List.of(), Map.of());

  ModelDetails {
    classes = List.copyOf(classes);
  }

  ModelItems items() {
    return KindViews.itemsOf(inputs == null ? null : inputs.preparation());
  }

  LabelType label() {
    return inputs == null ? LabelType.of(null, List.of()) : LabelType.of(inputs);
  }

  boolean containsHistory() {
    Preparation preparation = inputs == null ? null : inputs.preparation();
    return preparation != null && preparation.containsHistory();
  }

  boolean takesSameInputs(ModelDetails other) {
    return items().sameAs(other.items());
  }
}
