package io.trainyard.desktop.page.compare;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableMap;
import javafx.collections.ObservableSet;

/** How the user has arranged Compare. It is saved in desktop.json. Use it on the JavaFX thread. */
final class CompareLayout {
  private static final String VIEW = "compareLayout";

  final StringProperty tab = new SimpleStringProperty("");
  final StringProperty search = new SimpleStringProperty("");

  /** The x axis of all charts but those in {@link #ownAxes}, as in a {@link SeriesQuery}. */
  final StringProperty x = new SimpleStringProperty(SeriesQuery.STEP);

  /** The id of a {@link RunField}; empty for no groups. */
  final StringProperty group = new SimpleStringProperty("");

  /** The metric that fills the page; empty for none. */
  final StringProperty enlarged = new SimpleStringProperty("");

  final ObservableMap<String, String> ownAxes = FXCollections.observableHashMap();
  final ObservableSet<String> folded = FXCollections.observableSet();

  private final DesktopSettingsStore preferences;
  private final Map<String, StringProperty> choices =
      Map.of("tab", tab, "search", search, "x", x, "group", group, "enlarged", enlarged);

  record Saved(Map<String, String> choices, Map<String, String> ownAxes, Set<String> folded) {
    Saved {
      choices = Map.copyOf(choices);
      ownAxes = Map.copyOf(ownAxes);
      folded = Set.copyOf(folded);
    }
  }

  CompareLayout(DesktopSettingsStore preferences) {
    this.preferences = preferences;
    Saved saved = preferences.view(VIEW, Saved.class, new Saved(Map.of(), Map.of(), Set.of()));
    choices.forEach((key, choice) -> choice.set(saved.choices().getOrDefault(key, choice.get())));
    ownAxes.putAll(saved.ownAxes());
    folded.addAll(saved.folded());
  }

  void save() {
    Map<String, String> values = new HashMap<>();
    choices.forEach((key, choice) -> values.put(key, choice.get()));
    preferences.remember(VIEW, new Saved(values, ownAxes, folded));
  }
}
