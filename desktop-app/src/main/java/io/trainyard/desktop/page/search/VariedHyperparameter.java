package io.trainyard.desktop.page.search;

import io.trainyard.contract.run.HyperparameterDefinition;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/**
 * A hyperparameter that a new search varies, and the values to try. Choosing another one proposes
 * values for it. Use it on the JavaFX thread.
 */
final class VariedHyperparameter {
  private final ObjectProperty<HyperparameterDefinition<?>> hyperparameter;
  private final StringProperty values;
  private ProposedValues proposals;

  VariedHyperparameter(HyperparameterDefinition<?> first, ProposedValues proposals) {
    this.proposals = proposals;
    this.hyperparameter = new SimpleObjectProperty<>(first);
    this.values = new SimpleStringProperty(proposals.of(first));
    hyperparameter.addListener((property, before, now) -> values.set(proposed()));
  }

  private String proposed() {
    return proposals.of(hyperparameter.get());
  }

  ObjectProperty<HyperparameterDefinition<?>> hyperparameter() {
    return hyperparameter;
  }

  /** A range or options, as the user types them. */
  StringProperty values() {
    return values;
  }

  String key() {
    return hyperparameter.get().key();
  }

  /** Proposes other values, unless the user has changed them. */
  void update(ProposedValues next) {
    boolean unchanged = values.get().equals(proposed());
    proposals = next;
    if (unchanged) {
      values.set(proposed());
    }
  }
}
