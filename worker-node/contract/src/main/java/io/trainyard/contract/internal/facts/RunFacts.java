package io.trainyard.contract.internal.facts;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.Origin;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.ScriptView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which facts a run has, in which order, and with which labels and values. The command
 * line, the control center and the report only choose groups and lay them out. The state is no fact
 * here, because each of them shows it in its heading.
 *
 * @param times formats a point in time as the client does elsewhere
 * @param dataset adds the source and the sizes of the data; null if the client has not loaded it
 * @param lostWorkers the workers that the cluster misses, whose last speed a run may still report
 */
public record RunFacts(
    RunView run,
    Sentences sentences,
    Function<Instant, String> times,
    String datasetName,
    @Nullable DatasetView dataset,
    List<String> lostWorkers) {

  /** The groups of facts, in the order in which clients show them. */
  public enum Group {
    RUN,
    DATA,
    MODEL,
    SETTINGS,
    TRAINING,
    SCORES,
    FILES,
    WORKERS
  }

  public String title(Group group) {
    return sentences.get(
        run.script() != null && group == Group.SCORES ? "facts.latest" : "facts." + group);
  }

  /** Returns the facts that the run has in a group, which may be none. */
  public List<Fact> of(Group group) {
    ScriptView script = run.script();
    return script == null ? ofTraining(group) : ofScript(script, group);
  }

  private List<Fact> ofScript(ScriptView script, Group group) {
    List<Fact> common =
        switch (group) {
          case RUN -> ofRun();
          case WORKERS ->
              RankSentences.of(run, sentences)
                  .map(ranks -> ofRanks(ranks, script))
                  .orElseGet(() -> present(fact("worker", run.worker())));
          default -> List.of();
        };
    return Stream.concat(common.stream(), new ScriptFacts(script, sentences).of(group).stream())
        .toList();
  }

  private List<Fact> ofRanks(RankSentences ranks, ScriptView script) {
    List<String> workers = ranks.places().stream().map(RankPlace::worker).toList();
    return present(
        fact("worker", String.join(", ", workers)),
        fact("speedUp", ranks.verdict(script.summary().latest()::get).orElse(null)));
  }

  private List<Fact> ofTraining(Group group) {
    TrainingSentences training = new TrainingSentences(sentences, run);
    return switch (group) {
      case RUN -> ofRun();
      case DATA -> ofData();
      case MODEL -> ofModel(training);
      case SETTINGS -> ofSettings();
      case TRAINING ->
          present(
              fact("progress", training.progress()),
              fact("epochs", training.epochs()),
              fact("steered", lines(run.steering(), this::steering)),
              fact("time", training.time()));
      case SCORES ->
          present(
              fact("test", training.testScore()),
              fact("validation", training.validationScore()),
              fact("checkpoint", training.checkpoint()));
      case FILES -> List.of();
      case WORKERS -> ofWorkers();
    };
  }

  private List<Fact> ofRun() {
    return present(
        fact("run", run.runId()),
        fact("name", run.name()),
        fact("person", run.submittedBy()),
        fact("tags", String.join(", ", run.tags())),
        fact("notes", run.notes()),
        fact("parent", run.parent(), parent -> parent(parent, sentences)),
        fact(
            "search",
            run.trial(),
            trial -> sentences.get("fact.search.trial", trial.number(), trial.searchId())),
        fact("imported", run.origin(), this::origin),
        fact("choice", run.choice(), choice -> choice(choice, sentences)),
        fact("priority", run.priority() == 0 ? null : Integer.toString(run.priority())),
        fact("archived", run.archived() ? sentences.get("fact.yes") : null),
        fact("submitted", run.submittedAt(), times),
        fact("started", run.startedAt(), times),
        fact("ended", run.endedAt(), times));
  }

  private List<Fact> ofData() {
    Optional<Fact> name = fact("dataset", datasetName);
    Optional<Fact> id = fact("datasetId", run.datasetId());
    if (dataset == null) {
      return present(name, id);
    }
    Estimate estimate = run.result() == null ? null : run.result().estimate();
    boolean forecast = estimate != null && estimate.span() != null;
    LabelType label = LabelType.of(dataset);
    return present(
        name,
        id,
        fact("source", dataset.source()),
        fact(forecast ? "examples" : "items", splits(dataset)),
        fact(label.kind().word(), label.summary()));
  }

  private List<Fact> ofModel(TrainingSentences training) {
    return present(
        fact("model", new ModelNames(sentences).of(run)),
        fact("size", training.modelSize()),
        fact("modelId", run.result(), RunResult::modelId));
  }

  /** Lists the basic hyperparameters, the optimizer, and those that differ from their defaults. */
  private List<Fact> ofSettings() {
    Hyperparameters settings = run.training().hyperparameters();
    return HyperparameterCatalog.all().stream()
        .filter(setting ->
            setting.group() == HyperparameterDefinition.Group.BASIC
                || setting == HyperparameterCatalog.OPTIMIZER
                || settings.additional().containsKey(setting.key()))
        // A time takes the place of the epochs.
        .filter(
            setting -> setting != HyperparameterCatalog.EPOCHS || TimeText.secondsOf(settings) == 0)
        .map(setting ->
            setting(
                setting.label(sentences.locale()),
                Optional.ofNullable(settings.additional().get(setting.key()))
                    .orElseGet(() -> settings.get(setting, run.training().model()))))
        .toList();
  }

  private List<Fact> ofWorkers() {
    WorkerSentences workers = new WorkerSentences(sentences, lostWorkers);
    ComputerSentences computers = new ComputerSentences(sentences);
    RunProgress progress = run.state().isTerminal() ? null : run.progress();
    return present(
        fact("worker", run.worker()),
        fact("workers", workers.of(run)),
        fact("threads", progress == null ? null : progress.threads(), String::valueOf),
        fact("computers", String.join("\n", computers.work(ComputerSentences.computersOf(run)))),
        fact("limit", computers.limit(run).orElse(null)),
        fact("speedUp", computers.speedUp(run).orElse(null)));
  }

  /** Words the value of a hyperparameter: "0.001", "64, 32" or "on". */
  public static String settingValue(Object value, Sentences sentences) {
    if (value instanceof Boolean on) {
      return sentences.get(on ? "fact.on" : "fact.off");
    } else if (value instanceof List<?> several) {
      return several.stream()
          .map(part -> settingValue(part, sentences))
          .collect(Collectors.joining(", "));
    }
    return value instanceof Double number ? sentences.numbers().shortest(number) : value.toString();
  }

  /** Words the relation to a parent: "clone of 3f2a9c01". */
  public static String parent(Lineage parent, Sentences sentences) {
    return sentences.get("fact.parent." + parent.kind(), parent.runId());
  }

  /** Says why the master has chosen a model; in English if a reason is unknown to this version. */
  public static String choice(ModelChoice choice, Sentences sentences) {
    List<String> known =
        choice.codedReasons().stream()
            .flatMap(reason -> SettingNote.text(reason, sentences).stream())
            .toList();
    // The master's own English can have details that the codes lack.
    return sentences == Sentences.PLAIN
            || known.isEmpty()
            || known.size() < choice.codedReasons().size()
        ? choice.reason()
        : String.join(" ", known);
  }

  private String origin(Origin origin) {
    return sentences.get(
        "fact.imported.from", origin.cluster(), origin.runId(), times.apply(origin.exportedAt()));
  }

  private String splits(DatasetView data) {
    boolean inTurn =
        run.training().hyperparameters().folds() > 1 && Boolean.TRUE.equals(data.foldsLearnAll());
    return sentences.get(
        inTurn ? "fact.items.inTurn" : "fact.items.splits",
        data.trainingItems(),
        data.validationItems(),
        data.testItems());
  }

  private String steering(Steering steering) {
    return new SteeringSentences(sentences, run).of(steering, times.apply(steering.requestedAt()));
  }

  private Fact setting(String label, Object value) {
    return new Fact(label, settingValue(value, sentences));
  }

  /** Returns the fact whose label has this key in the catalogue, unless it has no value. */
  private Optional<Fact> fact(String key, @Nullable String value) {
    return value == null || value.isEmpty()
        ? Optional.empty()
        : Optional.of(new Fact(sentences.get("fact." + key), value));
  }

  private <T> Optional<Fact> fact(String key, @Nullable T value, Function<T, String> words) {
    return fact(key, value == null ? null : words.apply(value));
  }

  @SafeVarargs
  @SuppressWarnings("varargs") // The stream only reads the array.
  private static List<Fact> present(Optional<Fact>... facts) {
    return Stream.of(facts).flatMap(Optional::stream).toList();
  }

  private static <T> String lines(List<T> values, Function<T, String> words) {
    return values.stream().map(words).collect(Collectors.joining("\n"));
  }
}
