package io.trainyard.engine.model;

import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.targets.Target;

/** Gives the master the target of a label. The kinds of label are listed in {@link ModelKinds}. */
public final class ModelLabels {
  private ModelLabels() {}

  public static Target target(LabelType label, ItemShape input, float smoothing, String answer) {
    return ModelKinds.target(label, input, smoothing, answer);
  }
}
