package io.trainyard.cli.search;

import io.trainyard.cli.command.ModelTypeNames;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.train.AnyModelType;
import io.trainyard.cli.train.HyperparameterOptions;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.search.ScriptSearch;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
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

  /** The parser takes the first word of a script's command for the type. */
  @Parameters(index = "1..*", hidden = true)
  private List<String> arguments = List.of();

  @Option(names = "--maximize", paramLabel = "METRIC", descriptionKey = "search-options.maximize")
  private @Nullable String maximize;

  @Option(names = "--minimize", paramLabel = "METRIC", descriptionKey = "search-options.minimize")
  private @Nullable String minimize;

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
        model == null ? ModelType.AUTO : model, space(), runs, minutes, method, common, null);
  }

  boolean isOfScript() {
    return maximize != null || minimize != null || !arguments.isEmpty();
  }

  /** Returns the script's command, which must be all that follows "--" in these words. */
  List<String> command(List<String> typed) {
    List<String> command = Stream.concat(Stream.ofNullable(model), arguments.stream()).toList();
    int dashes = typed.indexOf("--");
    if (dashes < 0 || command.isEmpty() || command.size() != typed.size() - dashes - 1) {
      throw new UsageException(
          "Give either a model type, or the command of a script after --, as in `trainyard search"
              + " --set lr=0.001..0.1 --maximize val/accuracy -- python train.py --lr {lr}`.");
    }
    return command;
  }

  /** The request for a script; a UsageException names what is wrong. */
  SearchRequest scriptRequest(ScriptSpec script) {
    if ((maximize == null) == (minimize == null)) {
      throw new UsageException(
          "Give either --maximize or --minimize, with the name of a metric that the script logs.");
    }
    TaskRequest common = hyperparameters.request(dataset, workers, name, tags, null);
    if (Stream.of(dataset, workers, common.batchSize(), common.learningRate())
            .anyMatch(Objects::nonNull)
        || !common.additional().isEmpty()) {
      throw new UsageException(
          "A script gets its settings in its command, and its data with --data. Of the options"
              + " for models, only --epochs and --seed apply.");
    }
    String metric = Objects.requireNonNullElse(maximize, minimize);
    var goal = new SearchGoal(metric, maximize != null, common.epochs());
    var search = new ScriptSearch(new ScriptRequest(script, name, tags), null, goal, common.seed());
    return SearchRequest.ofScript(search, space(), runs, minutes, method);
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
