package io.trainyard.node.choice;

import static io.trainyard.contract.run.HyperparameterCatalog.EPOCHS;
import static io.trainyard.contract.run.HyperparameterCatalog.MIRROR;
import static io.trainyard.contract.run.HyperparameterCatalog.OPTIMIZER;
import static io.trainyard.contract.run.HyperparameterCatalog.TIME;
import static io.trainyard.contract.run.HyperparameterCatalog.WARMUP_EPOCHS;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the settings of a clone. With other data, another optimizer, resolution, time or model
 * type, it gets those of a new run with the given settings; see
 * docs/decisions/0053-given-settings.md.
 *
 * @param recorded the keys that were given for the parent; null if they are unknown
 */
public record CloneDefaults(
    RunSettings defaults,
    TrainingSpec parent,
    @Nullable List<String> recorded,
    CloneRequest changes) {

  /** The learning rate follows the optimizer, and the batch size follows the resolution. */
  private static final List<String> OF_STEPS = List.of(OPTIMIZER.key(), "resolution");

  /** These settings change the time of an epoch severalfold. */
  private static final List<String> OF_COST = List.of("layers", "units", "filters");

  /** The hyperparameters of the clone, the keys of the given ones, and what to tell the user. */
  public record Choice(
      Hyperparameters settings, @Nullable List<String> given, List<CodedReason> notes) {
    /** The time of the changes may be a word, or may not apply, and it decides the epochs. */
    public TrainingSpec withItsTime(TrainingSpec clone) {
      Hyperparameters untimed = clone.hyperparameters().without(TIME).withEpochs(settings.epochs());
      return clone.withHyperparameters(
          TimeText.secondsOf(settings) == 0
              ? untimed
              : untimed.with(TIME, settings.get(TIME, clone.model())));
    }
  }

  /**
   * Returns the choice for the clone.
   *
   * @param inherited the settings of the parent with the changes
   * @param before finds the dataset of the parent, as {@code after} finds that of the clone
   */
  public Choice choose(
      TaskRequest inherited,
      Supplier<Optional<TrainingData>> before,
      Supplier<Optional<TrainingData>> after) {
    TrainingSpec kept = inherited.toSpec(changes.modelOr(parent.model()));
    boolean otherData = changes.dataset() != null && !isAlike(before.get(), after.get(), kept);
    boolean otherSteps =
        kept.model() != parent.model()
            || GivenKeys.differing(kept, parent).stream().anyMatch(OF_STEPS::contains)
            || needsAnotherPlan(kept, after);
    Optional<TrainingData> data = otherData || otherSteps ? after.get() : Optional.empty();
    List<String> given = recorded == null ? null : givenFor(kept, recorded, data);
    TrainingSpec clone = kept;
    if (data.isPresent()) {
      given = given == null ? givenFor(kept, inferred(before.get()), data) : given;
      clone = new FreshSettings(defaults, data.get()).asSubmitted(kept, given);
    } else if (given == null || !given.contains(WARMUP_EPOCHS.key())) {
      clone = withSameWarmupFraction(kept);
    }
    List<CodedReason> notes = differences(kept, clone);
    Optional.ofNullable(clone.choice()).ifPresent(added -> notes.addAll(added.codedReasons()));
    if (otherData && inherits(MIRROR, clone) && mirrors(clone) && !suitsMirroring(data)) {
      notes.add(SettingNote.MIRROR_KEPT.reason());
    }

    if (clone.hyperparameters().additional().containsKey(LayerSettings.AVERAGED_ANSWERS)
        && LayerSettings.lacksAveragedAnswers(parent.hyperparameters().additional())) {
      notes.add(SettingNote.AVERAGING_BEGINS.reason());
    }
    return new Choice(clone.hyperparameters(), given, notes);
  }

  /** A run with a time has warmed up for a fraction of it, however many epochs it has trained. */
  private TrainingSpec withSameWarmupFraction(TrainingSpec kept) {
    Hyperparameters timed = parent.hyperparameters();
    if (TimeText.secondsOf(timed) == 0
        || changes.epochs() == null
        || !inherits(WARMUP_EPOCHS, kept)) {
      return kept;
    }
    double fraction = timed.get(WARMUP_EPOCHS, parent.model()) / timed.epochs();
    double scaled = Math.round(100 * fraction * kept.hyperparameters().epochs()) / 100.0;
    double epochs = Math.min(ConvnetDefaults.MAX_WARMUP_EPOCHS, scaled);
    return fraction == 0
        ? kept
        : kept.withHyperparameters(kept.hyperparameters().with(WARMUP_EPOCHS, epochs));
  }

  /** Returns whether the network and the epochs must be fitted to the clone's time. */
  private boolean needsAnotherPlan(TrainingSpec kept, Supplier<Optional<TrainingData>> after) {
    List<String> changed = GivenKeys.differing(kept, parent);
    return changes.additional().containsKey(TIME.key())
        || (TimeText.secondsOf(kept.hyperparameters()) > 0
            && (changed.stream().anyMatch(OF_COST::contains)
                || after.get().filter(data -> !TimeBudget.appliesTo(kept, data)).isPresent()));
  }

  /**
   * A version of the same dataset keeps the settings, so that the clone shows what the changed data
   * does. The exception is a version whose classes no longer allow mirroring.
   */
  private static boolean isAlike(
      Optional<TrainingData> before, Optional<TrainingData> after, TrainingSpec kept) {
    if (before.isEmpty() || after.isEmpty()) {
      return false;
    }
    DatasetView old = before.get().view();
    DatasetView now = after.get().view();
    boolean versions =
        old.name().equals(now.name()) && (old.version() != null || now.version() != null);
    return old.id().equals(now.id())
        || (versions && !(mirrors(kept) && suitsMirroring(before) && !suitsMirroring(after)));
  }

  /** Without the data of the parent, nothing shows which of its settings were defaults. */
  private List<String> inferred(Optional<TrainingData> ofParent) {
    return ofParent
        .map(data -> new FreshSettings(defaults, data).inferGiven(parent))
        .orElseGet(() -> List.copyOf(GivenKeys.valuesOf(parent).keySet()));
  }

  /** Leaves out what the clone cannot inherit, such as label smoothing for a number. */
  private List<String> givenFor(
      TrainingSpec kept, List<String> ofParent, Optional<TrainingData> data) {
    List<String> keys = new ArrayList<>(ofParent);
    keys.removeAll(GivenKeys.differing(kept, parent));
    for (HyperparameterDefinition<?> setting : HyperparameterCatalog.additional()) {
      if (data.map(known -> LabelType.of(known.view()).kind())
          .flatMap(setting::obstacleWith)
          .isPresent()) {
        keys.remove(setting.key());
      }
    }
    if (timeReplacesEpochs()) {
      keys.remove(EPOCHS.key());
    }
    boolean otherModel = kept.model() != parent.model();
    return GivenKeys.union(keys, GivenKeys.of(otherModel, changes.over(TaskRequest.DEFAULTS)));
  }

  /** The standard time keeps given epochs, unless a time has already replaced them. */
  private boolean timeReplacesEpochs() {
    return changes.additional().containsKey(TIME.key())
        && (TimeText.secondsOf(parent.hyperparameters()) > 0
            || !TimeText.in(changes.additional()).equals(TimeText.STANDARD));
  }

  private static List<CodedReason> differences(TrainingSpec kept, TrainingSpec clone) {
    List<Object> values = new ArrayList<>();
    for (String key : GivenKeys.differing(clone, kept)) {
      values.add(key);
      Stream.of(clone, kept).forEach(run -> values.add(GivenKeys.valuesOf(run).get(key)));
    }
    List<CodedReason> notes = new ArrayList<>();
    if (!values.isEmpty()) {
      notes.add(SettingNote.CHOSEN_AGAIN.reason(values.toArray()));
    }
    if (mirrors(clone) != mirrors(kept) && clone.model() == ModelType.CNN) {
      notes.add((mirrors(clone) ? SettingNote.MIRROR_ON : SettingNote.MIRROR_OFF).reason());
    }
    return notes;
  }

  private boolean inherits(HyperparameterDefinition<?> setting, TrainingSpec clone) {
    return !changes.additional().containsKey(setting.key())
        && !GivenKeys.differing(clone, parent).contains(setting.key());
  }

  private static boolean mirrors(TrainingSpec run) {
    return run.hyperparameters().get(MIRROR, run.model());
  }

  private static boolean suitsMirroring(Optional<TrainingData> data) {
    return data.filter(known -> known.defaults(ModelType.CNN).get(MIRROR, ModelType.CNN))
        .isPresent();
  }
}
