package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.run.HyperparameterCatalog;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The data and the settings from which the model was made. */
record SetupSection(ReportContent content) {
  record Setting(String name, String text) {}

  record Data(DatasetView dataset, String training, String validation, String test) {
    String labelNames() {
      return String.join(", ", dataset.labels());
    }
  }

  @Nullable Data data() {
    DatasetView view = content.dataset();
    return view == null
        ? null
        : new Data(
            view,
            count(view.trainingItems()),
            count(view.validationItems()),
            count(view.testItems()));
  }

  String parameters() {
    return count(content.result().parameters());
  }

  String seconds() {
    return Words.amount(Math.ceil(content.result().seconds().total()));
  }

  String learningRate() {
    return Words.number(content.run().hyperparameters().learningRate(), 6);
  }

  List<Setting> additional() {
    return content.run().hyperparameters().additional().entrySet().stream()
        .map(entry -> new Setting(label(entry.getKey()), text(entry.getValue())))
        .toList();
  }

  boolean steered() {
    return !content.run().steering().isEmpty();
  }

  /** A newer version may have written a key that this one does not know. */
  private static String label(String key) {
    return HyperparameterCatalog.find(key).map(known -> known.label(Locale.ROOT)).orElse(key);
  }

  private static String text(Object value) {
    if (value instanceof List<?> values) {
      return values.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
    return value instanceof Number number
        ? Words.number(number.doubleValue(), 10)
        : value.toString();
  }

  private static String count(long count) {
    return String.format(Locale.US, "%,d", count);
  }
}
