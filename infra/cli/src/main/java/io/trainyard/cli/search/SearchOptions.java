package io.trainyard.cli.search;

import io.trainyard.cli.command.ModelTypeNames;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.train.AnyModelType;
import io.trainyard.cli.train.HyperparameterOptions;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What a new search varies, and what all of its trials have in common. */
final class SearchOptions {
  /** The parser treats it as optional, because {@code search list} and the like do not need it. */
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "TYPE",
      completionCandidates = ModelTypeNames.class,
      descriptionKey = "search-options.type-argument")
  private @Nullable String model;

  @Option(names = "--set", paramLabel = "KEY=VALUES", descriptionKey = "search-options.set")
  private List<String> varied = List.of();

  @Option(names = "--runs", paramLabel = "N", descriptionKey = "search-options.runs")
  private @Nullable Integer runs;

  @Option(names = "--minutes", paramLabel = "N", descriptionKey = "search-options.minutes")
  private @Nullable Integer minutes;

  @Option(
      names = "--method",
      paramLabel = "asha|random|grid",
      descriptionKey = "search-options.method")
  private @Nullable SearchMethod method;

  @Option(names = "--dataset", paramLabel = "DATASET", descriptionKey = "search-options.dataset")
  private @Nullable String dataset;

  @Option(names = "--name", paramLabel = "NAME", description = "A name for the search.")
  private @Nullable String name;

  @Option(names = "--tags", paramLabel = "TAG", split = ",", descriptionKey = "search-options.tags")
  private @Nullable List<String> tags;

  @Option(names = "--workers", paramLabel = "N", descriptionKey = "search-options.workers")
  private @Nullable Integer workers;

  private final HyperparameterOptions hyperparameters = new HyperparameterOptions();

  /** Adds the options that the catalog of hyperparameters describes. */
  void addHyperparameters(CommandSpec command) {
    hyperparameters.addTo(command);
  }

  /** The request; a UsageException names what is wrong for every dataset. */
  SearchRequest checkedRequest() {
    SearchRequest request = UsageException.ifRefused(() -> request(dataset));
    var _ = UsageException.ifRefused(() -> checked(request));
    return request;
  }

  /** The settings as far as they are known without the dataset. */
  static SearchSpec checked(SearchRequest request) {
    return request.leavesModelOpen()
        ? request.toSpec(AnyModelType.spec(request.common(), request.space().keySet()), null)
        : request.toSpec(null);
  }

  SearchRequest request(@Nullable String datasetToUse) {
    if (model == null && dataset == null) {
      throw new UsageException(
          "Give the model type: " + Words.all(new ModelTypeNames(), "or") + "; or give --dataset.");
    }
    TaskRequest common = hyperparameters.request(datasetToUse, workers, name, tags, null);
    return new SearchRequest(
        model == null ? ModelType.AUTO : model, space(), runs, minutes, method, common);
  }

  private Map<String, String> space() {
    Map<String, String> space = new LinkedHashMap<>();
    for (String option : varied) {
      int sign = option.indexOf('=');
      if (sign < 1) {
        throw new UsageException(
            "--set must be KEY=VALUES, not \"" + Words.printable(option) + "\".");
      }
      String key = option.substring(0, sign);
      if (space.put(key, option.substring(sign + 1)) != null) {
        throw new UsageException(Words.printable(key) + " is given twice.");
      }
    }
    return space;
  }

  @Nullable Integer workers() {
    return workers;
  }
}
