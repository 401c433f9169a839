package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.node.choice.TimedRecipes.Recipe;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the network and the expected epochs for a run's time, on the computers that are free. The
 * worker then follows the clock, so a wrong estimate costs a little accuracy, and no time.
 * docs/decisions/0055-time-budget.md has the reasons.
 */
public record TimeBudget(TrainingData data, TrainingTime time) {
  private static final double QUICK_FACTOR = 0.25;
  private static final double BEST_FACTOR = 5;

  /** Loading, testing and storing leave a shorter run hardly any time to train. */
  private static final long MIN_OFFERED_SECONDS = 20;

  private static final int MAX_EPOCHS_FACTOR = 10;
  private static final int LOWEST_MAX_EPOCHS = 100;

  /** Returns whether the clock can end this run: it trains one network, and nothing else. */
  public static boolean appliesTo(TrainingSpec run, TrainingData data) {
    Hyperparameters settings = run.hyperparameters();
    return settings.folds() == 1
        && !settings.trees()
        && data.kind().wholeTablePredictor().isEmpty()
        && Encoder.of(settings).equals(data.kind().requiredEncoder());
  }

  /** Returns the epochs after which a run ends although it has time left. */
  public static int maxEpochs(TrainingSpec run, TrainingData data) {
    int usual = data.usualFor(run).epochs();
    return Math.min(
        Hyperparameters.MAX_EPOCHS, Math.max(LOWEST_MAX_EPOCHS, MAX_EPOCHS_FACTOR * usual));
  }

  /** Returns whether a run with a time will probably reach its most epochs before that. */
  static boolean hasTimeToSpare(TrainingSpec run, TrainingData data) {
    return run.hyperparameters().epochs() >= maxEpochs(run, data);
  }

  /**
   * Returns the run with the time of the request; empty if "quick" would be no quicker.
   *
   * @param standard the checked run that the request gives without its time and its epochs
   */
  Optional<TrainingSpec> fit(TrainingSpec standard, TaskRequest request) {
    String wanted = TimeText.in(request.additional());
    long seconds = seconds(standard, request);
    if (wanted.equals(TimeText.QUICK) && seconds >= seconds(standard)) {
      return Optional.empty();
    }
    List<Recipe> recipes = new TimedRecipes(data, standard, request).all();
    TrainingSpec chosen = longest(standard, recipes.get(0), seconds);
    for (Recipe recipe : recipes.subList(1, recipes.size())) {
      TrainingSpec larger = longest(standard, recipe, seconds);
      if (effectiveEpochs(larger) >= recipe.minEpochs()
          && seconds(larger) <= seconds

          // A wide network may not fit into the memory of a worker.
          && DatasetCompatibility.accepts(larger, data)) {
        chosen = larger;
      }
    }
    return Optional.of(timed(explained(chosen, standard, request), seconds));
  }

  /** Returns the seconds of the request's time, or those that "quick" or "best" mean for it. */
  long seconds(TrainingSpec standard, TaskRequest request) {
    String wanted = TimeText.in(request.additional());
    boolean quick = wanted.equals(TimeText.QUICK);
    if (!quick && !wanted.equals(TimeText.BEST)) {
      return TimeText.seconds(wanted);
    } else if (data.kind().requiredEncoder().isPresent()) {
      List<Hyperparameters> recipes = new TimedRecipes(data, standard, request).detectors();
      return rounded(
          (double) time.seconds(standard.model(), recipes.get(quick ? 0 : recipes.size() - 1)));
    }
    // Many computers shorten the epochs, but not what comes before and after them.
    long oneEpoch = time.seconds(standard.model(), standard.hyperparameters().withEpochs(1));
    return rounded(
        quick
            ? Math.max((double) oneEpoch, QUICK_FACTOR * seconds(standard))
            : BEST_FACTOR * seconds(standard));
  }

  private long seconds(TrainingSpec run) {
    return time.seconds(run.model(), run.hyperparameters());
  }

  /** Recipes state their epochs for one computer, where no result is stale. */
  private double effectiveEpochs(TrainingSpec run) {
    Hyperparameters settings = run.hyperparameters();
    return settings.epochs() / new SharedEpochs(data, time).factor(run.model(), settings);
  }

  /** Rounds up coarsely, because the time is only an estimate. */
  private static long rounded(double seconds) {
    long unit = seconds < 120 ? 10 : seconds < 1200 ? 60 : seconds < 7200 ? 300 : 1800;
    long rounded = unit * (long) Math.ceil(seconds / unit);
    return Math.max(MIN_OFFERED_SECONDS, Math.min(TimeText.MAX_SECONDS, rounded));
  }

  /** Returns the recipe with the most epochs that fit into the time, but at least one. */
  private TrainingSpec longest(TrainingSpec standard, Recipe recipe, long seconds) {
    TrainingSpec longest = standard.withHyperparameters(recipe.settings().apply(1));
    int tooMany = maxEpochs(longest, data) + 1;
    while (longest.hyperparameters().epochs() + 1 < tooMany) {
      int epochs = (longest.hyperparameters().epochs() + tooMany) / 2;
      TrainingSpec run = standard.withHyperparameters(recipe.settings().apply(epochs));
      if (seconds(run) <= seconds) {
        longest = run;
      } else {
        tooMany = epochs;
      }
    }
    return longest;
  }

  /** The choice was made for the standard run. */
  private TrainingSpec explained(TrainingSpec run, TrainingSpec standard, TaskRequest request) {
    ConvnetDefaults before =
        new ConvnetDefaults(data, GivenSettings.of(request.without(HyperparameterCatalog.TIME)));
    boolean otherRecipe =
        !before.applyTo(standard.model())
            && LayerSettings.hasOwnLayers(run.hyperparameters().additional());
    return otherRecipe
        ? RunSettings.explained(run, new ConvnetDefaults(data, GivenSettings.of(request))::explain)
        : withItsTiles(run);
  }

  /** Replaces what the choice of a detector says about its encoding. */
  private TrainingSpec withItsTiles(TrainingSpec run) {
    ModelChoice choice = run.choice();
    if (choice == null || data.kind().requiredEncoder().isEmpty()) {
      return run;
    }
    Stream<CodedReason> tiles =
        new DetectorRecipes(data, GivenSettings.NONE).aboutTiles(run.hyperparameters()).stream();
    return run.withChoice(
        ModelChoice.of(Stream.concat(choice.codedReasons().stream().limit(1), tiles).toList()));
  }

  private TrainingSpec timed(TrainingSpec run, long seconds) {
    long needed = seconds(run);
    String text = TimeText.ofSeconds((double) seconds).orElseThrow();
    TrainingSpec timed =
        run.withHyperparameters(run.hyperparameters().with(HyperparameterCatalog.TIME, text));
    CodedReason warning = SettingNote.TIME_TOO_SHORT.reason(LongRunNotice.minutes(needed));
    return needed <= Math.max(seconds, 60) ? timed : SettingNote.replaceIn(timed, List.of(warning));
  }
}
