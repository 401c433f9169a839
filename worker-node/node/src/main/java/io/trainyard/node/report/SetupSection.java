package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The data and the settings from which the model was made. */
final class SetupSection {
  private SetupSection() {}

  static Html of(ReportContent content) {
    DatasetView dataset = content.dataset();
    Stream<Html> data =
        Stream.concat(
            Stream.of(entry("Dataset", content.datasetName())),
            dataset == null ? Stream.of() : data(dataset));
    return Html.section(
        "setup",
        "Data and settings",
        Html.of(
            "<div class=\"pair\"><dl>{}{}</dl><dl>{}</dl></div>",
            data,
            model(content),
            settings(content.run())),
        Html.of("{}", dataset == null ? Stream.of() : dataset.warnings().stream().map(Html::note)));
  }

  private static Stream<Html> data(DatasetView dataset) {
    return Stream.of(
        entry("Source", dataset.source()),
        entry(
            "Items",
            String.format(
                Locale.US,
                "%,d training, %,d validation, %,d test",
                dataset.trainingItems(),
                dataset.validationItems(),
                dataset.testItems())),
        dataset.numberLabel() == null
            ? entry("Classes", dataset.classes())
            : entry("Predicted number", String.join(", ", dataset.labels())));
  }

  private static Stream<Html> model(ReportContent content) {
    RunResult result = content.result();
    Integer best = result.bestEpoch();
    String kept = content.folds() > 1 ? "; on average, the folds kept epoch " : "; kept epoch ";
    return Stream.of(
        entry(
            "Model",
            String.format(
                Locale.US,
                "%s with %,d parameters%s",
                content.run().model(),
                result.parameters(),
                content.folds() > 1 ? " in each of " + content.folds() + " folds" : "")),
        entry("Epochs trained", result.epochs() + (best == null ? "" : kept + best)),
        entry("Time", Words.amount(Math.ceil(result.seconds().total())) + " s"),
        entry("Model id", Html.of("<code>{}</code>", result.modelId())));
  }

  private static Stream<Html> settings(RunView run) {
    Hyperparameters settings = run.hyperparameters();
    Stream<Html> basic =
        Stream.of(
            entry("Epochs", settings.epochs()),
            entry("Batch size", settings.batchSize()),
            entry("Learning rate", Words.number(settings.learningRate(), 6)),
            entry("Seed", settings.seed()));
    Stream<Html> additional =
        settings.additional().entrySet().stream().map(one -> setting(one.getKey(), one.getValue()));
    Html steered =
        run.steering().isEmpty()
            ? Html.EMPTY
            : entry("Steered", "a user asked to change settings during the run");
    return Stream.of(basic, additional, Stream.of(steered)).flatMap(Function.identity());
  }

  /** A newer version may have written a key that this one does not know. */
  private static Html setting(String key, Object value) {
    return entry(
        HyperparameterCatalog.find(key).map(known -> known.label(Locale.ROOT)).orElse(key),
        text(value));
  }

  private static String text(Object value) {
    if (value instanceof List<?> values) {
      return values.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
    return value instanceof Number number
        ? Words.number(number.doubleValue(), 10)
        : value.toString();
  }

  private static Html entry(String name, Object value) {
    return Html.of("<dt>{}</dt><dd>{}</dd>\n", name, value);
  }
}
