package io.trainyard.contract.internal.runs;

import io.trainyard.contract.internal.series.LoggedNames;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.ScriptWork;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.telemetry.MetricRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A column of a table of runs: a fact, a setting or a metric. The master, the command line and the
 * window share it, so that they sort and filter alike. Immutable.
 */
public sealed interface RunField {
  /** Such as "project", "config.lr" or "best:val/accuracy". It does not depend on the language. */
  String id();

  /** Returns null if the run has no such value. */
  @Nullable Object valueOf(RunView run);

  /** The value in the form in which it is compared; null if it is missing or NaN. */
  default @Nullable FieldValue keyOf(RunView run) {
    return FieldValue.of(valueOf(run));
  }

  /** Whether it is sorted in descending order unless the user says otherwise. */
  default boolean highestFirst() {
    return this == Fact.SCORE;
  }

  /** The order for one sort. It keeps the keys, which would be computed at each comparison. */
  default Comparator<RunView> order(boolean descending) {
    var keys = new IdentityHashMap<RunView, Optional<FieldValue>>();
    return Comparator.comparing(
        run -> keys.computeIfAbsent(run, any -> Optional.ofNullable(keyOf(run))).orElse(null),
        FieldValue.order(descending));
  }

  /** The reverse of {@link #id}. Whatever is neither a fact nor a metric is a setting. */
  static RunField parse(String id) {
    for (Statistic statistic : Statistic.values()) {
      if (id.startsWith(statistic.prefix())) {
        return new Logged(statistic, id.substring(statistic.prefix().length()));
      }
    }
    return Stream.<RunField>of(Fact.values())
        .filter(fact -> fact.id().equals(id))
        .findAny()
        .orElseGet(() -> new Setting(id));
  }

  /**
   * All facts, the settings of these runs, and the last and best value of each of their metrics.
   */
  static List<RunField> available(Collection<RunView> runs) {
    List<RunField> fields = new ArrayList<>(List.of(Fact.values()));
    fields.addAll(settings(runs));
    for (String name : Logged.names(runs)) {
      fields.add(new Logged(Statistic.LAST, name));
      fields.add(new Logged(Statistic.BEST, name));
    }
    return fields;
  }

  /**
   * The settings that have at least two values among these runs. The command and the commit are
   * left out, because they nearly always differ.
   */
  static List<RunField> differing(Collection<RunView> runs) {
    return settings(runs).stream()
        .filter(setting -> !Set.of("command", "commit").contains(setting.id()))
        .filter(setting -> setting.differsAmong(runs))
        // What Trainyard has found often repeats an argument, such as the learning rate.
        .sorted(Comparator.comparing(setting -> setting.id().startsWith("config.auto/")))
        .toList();
  }

  /** A run without a value does not count, or a list of two kinds would differ in everything. */
  default boolean differsAmong(Collection<RunView> runs) {
    Stream<Object> values = runs.stream().map(this::valueOf).filter(Objects::nonNull);
    return values.distinct().map(FieldValue::of).distinct().limit(2).count() > 1;
  }

  private static List<RunField> settings(Collection<RunView> runs) {
    Set<String> names = new LinkedHashSet<>();
    runs.forEach(run -> names.addAll(run.work().settingNames()));
    return names.stream().<RunField>map(Setting::new).toList();
  }

  /** What every run can have. */
  enum Fact implements RunField {
    NAME,
    STATE,
    PROJECT,
    MODEL,
    DATASET,
    SCORE,
    SUBMITTED,
    /** The seconds from the start to the end. */
    TOOK,
    WORKER,
    OWNER,
    TAGS,
    NOTES,
    PRIORITY;

    @Override
    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public @Nullable Object valueOf(RunView run) {
      return switch (this) {
        case NAME -> run.name();
        case STATE -> run.state();
        case PROJECT -> run.project();
        case MODEL -> run.work().modelName();
        case DATASET -> run.asTraining().map(TrainingWork::dataset).orElse(null);
        case SCORE -> Optional.ofNullable(scoreOf(run)).map(Score::value).orElse(null);
        case SUBMITTED -> run.submittedAt();
        case TOOK -> run.took();
        case WORKER -> run.worker();
        case OWNER -> Person.nameOf(run.submittedBy());
        case TAGS -> run.tags().isEmpty() ? null : String.join(", ", run.tags());
        case NOTES -> run.notes();
        case PRIORITY -> run.priority();
      };
    }

    /** Scores of different metrics cannot be compared as numbers. The best counts as highest. */
    @Override
    public Comparator<RunView> order(boolean descending) {
      if (this != SCORE) {
        return RunField.super.order(descending);
      }
      Comparator<RunView> bestFirst = Comparator.comparing(Fact::scoreOf, Score.BEST_FIRST);
      return Comparator.comparing((RunView run) -> keyOf(run) == null)
          .thenComparing(descending ? bestFirst : bestFirst.reversed());
    }

    static boolean scoreIsShare(RunView run) {
      return run.script() == null
          ? run.work().scoreMetric().isShare()
          : Score.accuracyOf(scoreOf(run)) != null;
    }

    private static @Nullable Score scoreOf(RunView run) {
      return run.script() == null ? run.testScore() : run.script().summary().score();
    }
  }

  /** A hyperparameter such as "epochs", or a script's setting such as "config.lr". */
  record Setting(String id) implements RunField {
    @Override
    public @Nullable Object valueOf(RunView run) {
      return run.work().setting(id);
    }
  }

  /** A word such as "epochs": a script's setting of that name, or else the field of a training. */
  record ByKind(RunField own) implements RunField {
    @Override
    public String id() {
      return own.id();
    }

    @Override
    public @Nullable Object valueOf(RunView run) {
      Object ofScript = run.work().setting(ScriptWork.CONFIG + id());
      return run.script() != null && ofScript != null ? ofScript : own.valueOf(run);
    }
  }

  /** Which of a metric's values stands for the run. */
  enum Statistic {
    LAST,
    BEST,
    MIN,
    MAX;

    String prefix() {
      return name().toLowerCase(Locale.ROOT) + ":";
    }
  }

  /** A value of a metric. The figures of a training's result count as metrics with one value. */
  record Logged(Statistic statistic, String name) implements RunField {
    public static final String TEST_LOSS = "testLoss";
    public static final String MEAN_SPEED = "meanSpeed";
    public static final String PARAMETERS = "parameters";

    /** The names of the metrics of these runs, sorted. */
    public static Set<String> names(Collection<RunView> runs) {
      Set<String> names = new LinkedHashSet<>();
      for (RunView run : runs) {
        names.addAll(run.metrics().keySet());
        names.addAll(figures(run).keySet());
      }
      return new TreeSet<>(names);
    }

    @Override
    public String id() {
      return statistic.prefix() + name;
    }

    @Override
    public boolean highestFirst() {
      return !LoggedNames.lowerIsBetter(name);
    }

    @Override
    public @Nullable Double valueOf(RunView run) {
      MetricRange range = run.metrics().get(name);
      if (range == null) {
        // Until the master has read a script's history, only its last values are known.
        return statistic == Statistic.LAST || run.script() == null ? figures(run).get(name) : null;
      }
      return switch (statistic) {
        case LAST -> range.last();
        case MIN -> range.lowest();
        case MAX -> range.highest();
        case BEST -> highestFirst() ? range.highest() : range.lowest();
      };
    }

    private static Map<String, Double> figures(RunView run) {
      ScriptView script = run.script();
      RunResult result = run.result();
      if (result == null) {
        return script == null ? Map.of() : script.summary().latest();
      }
      return Map.of(
          TEST_LOSS, result.testLoss(),
          MEAN_SPEED, result.imagesPerSecond(),
          PARAMETERS, (double) result.parameters());
    }
  }
}
