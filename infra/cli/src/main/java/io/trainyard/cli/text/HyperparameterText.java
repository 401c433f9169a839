package io.trainyard.cli.text;

import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.search.CommandTemplate;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the values of hyperparameters that a map holds by key. */
public final class HyperparameterText {
  private HyperparameterText() {}

  /** Returns a text such as {@code dropout 0.2; units 64,32}; empty without values. */
  public static String of(Map<String, Object> values) {
    return LayerSettings.unmarked(values).entrySet().stream()
        .map(entry -> name(entry.getKey()) + " " + value(entry.getKey(), entry.getValue()))
        .collect(Collectors.joining("; "));
  }

  /** Returns a text such as {@code learning rate}, or the key if the catalog lacks it. */
  public static String name(String key) {
    return HyperparameterCatalog.find(key)
        .map(known -> known.label(Locale.ROOT).toLowerCase(Locale.ROOT))
        .orElse(key);
  }

  /** The value as a user types it. */
  public static String value(String key, Object value) {
    return HyperparameterCatalog.find(key)
        .map(known -> value(known, value))
        .orElseGet(() -> CommandTemplate.text(value));
  }

  private static <T> String value(HyperparameterDefinition<T> known, Object value) {
    return known.type().fromJson(value).map(known.type()::toText).orElseGet(value::toString);
  }
}
