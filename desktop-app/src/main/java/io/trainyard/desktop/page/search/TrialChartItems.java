package io.trainyard.desktop.page.search;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.ReadingBox.Reading;
import io.trainyard.desktop.chart.items.ChartItems;
import io.trainyard.desktop.chart.items.ChartItems.Item;
import io.trainyard.desktop.chart.items.ItemValues;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns the trials of a search into the items of its charts. Immutable. */
final class TrialChartItems {

  private final SearchTexts searchTexts;
  private final SearchView search;
  private final List<String> keys;
  private final List<TrialView> trials;

  private TrialChartItems(SearchView search, SearchTexts searchTexts) {
    this.searchTexts = searchTexts;
    this.search = search;
    this.keys = keys(search);
    this.trials =
        search.trials().stream()
            .filter(trial -> SearchTexts.result(trial) != null)
            .sorted(search.bestFirst())
            .toList();
  }

  /** One axis for each varied hyperparameter, and one for the validation score. */
  static ChartItems of(SearchView search, SearchTexts searchTexts) {
    return new TrialChartItems(search, searchTexts).items();
  }

  /** The keys of the varied hyperparameters, as trials have them. */
  static List<String> keys(SearchView search) {
    return search.space().keySet().stream()
        .map(name ->
            HyperparameterCatalog.find(name)
                .filter(_ -> search.script() == null)
                .map(HyperparameterDefinition::key)
                .orElse(name))
        .toList();
  }

  private static double score(TrialView trial) {
    return Objects.requireNonNull(SearchTexts.result(trial));
  }

  private ChartItems items() {
    if (trials.isEmpty()) {
      return ChartItems.NONE;
    }
    List<ItemValues> settings = keys.stream().map(this::setting).toList();
    List<ItemAxis> axes = new ArrayList<>(settings.stream().map(ItemValues::axis).toList());
    List<Double> results = trials.stream().map(TrialChartItems::score).toList();
    axes.add(
        ItemAxis.ofScores(
            searchTexts.goal(search), results, value -> searchTexts.result(search, value)));
    List<Item> items = new ArrayList<>();
    for (int i = 0; i < trials.size(); i++) {
      items.add(item(trials.get(i), i, settings));
    }
    return new ChartItems(axes, items);
  }

  private ItemValues setting(String key) {
    List<@Nullable Object> all = trials.stream().map(trial -> trial.settings().get(key)).toList();
    return ItemValues.of(searchTexts.hyperparameter(key), all, searchTexts::value);
  }

  private Item item(TrialView trial, int index, List<ItemValues> settings) {
    List<Double> values = new ArrayList<>();
    List<Reading> readings = new ArrayList<>();
    settings.forEach(setting -> values.add(setting.values().get(index)));
    for (String key : keys) {
      String value = searchTexts.value(trial.settings().get(key));
      readings.add(new Reading(searchTexts.hyperparameter(key), value, null));
    }
    values.add(score(trial));
    String score = searchTexts.result(search, score(trial));
    readings.add(new Reading(searchTexts.goal(search), score, null));
    Translations texts = searchTexts.texts();
    String epochs = texts.formats().integer(trial.epochs());
    readings.add(new Reading(searchTexts.epochs(search), epochs, null));
    return new Item(trial.runId(), texts.get("search.trial", trial.number()), values, readings);
  }
}
