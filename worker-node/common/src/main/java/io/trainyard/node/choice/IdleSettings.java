package io.trainyard.node.choice;

import static io.trainyard.contract.run.HyperparameterCatalog.ADAMW_FACTOR;
import static io.trainyard.contract.run.HyperparameterCatalog.EPOCHS;
import static io.trainyard.contract.run.HyperparameterCatalog.GRADIENT;
import static io.trainyard.contract.run.HyperparameterCatalog.KEEP;
import static io.trainyard.contract.run.HyperparameterCatalog.LABEL_SMOOTHING;
import static io.trainyard.contract.run.HyperparameterCatalog.MIRROR;
import static io.trainyard.contract.run.HyperparameterCatalog.MIRROR_AVERAGING;
import static io.trainyard.contract.run.HyperparameterCatalog.OPTIMIZER;
import static io.trainyard.contract.run.HyperparameterCatalog.PATIENCE;
import static io.trainyard.contract.run.HyperparameterCatalog.SCHEDULE;
import static io.trainyard.contract.run.HyperparameterCatalog.SHIFT;
import static io.trainyard.contract.run.HyperparameterCatalog.TIME;
import static io.trainyard.contract.run.HyperparameterCatalog.WARMUP_EPOCHS;
import static io.trainyard.contract.run.HyperparameterCatalog.WEIGHT_DECAY;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.model.NetworkLayout;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the given settings that are allowed, but cannot have an effect in a run, or can harm it.
 */
public record IdleSettings(TrainingSpec run, Collection<String> given, TrainingData data) {

  /**
   * The workers drift apart most while the network changes quickly, and a short run has no time to
   * catch up. infra/benchmarks/README.md has the measurements.
   */
  private static final int MIN_ITERATIONS_PER_WORKER = 100;

  private static final int HARMLESS_WORKERS = 2;

  /** The run must have passed {@link DatasetCompatibility}. */
  public List<CodedReason> warnings() {
    NetworkLayout layout = data.layout(run.model(), run.hyperparameters());
    Stream<CodedReason> idle =
        Stream.of(SettingNote.values())
            .filter(note -> applies(note, layout))
            .map(SettingNote::reason);
    return Stream.of(ofTime(), idle, ofFixedWorkers().stream()).flatMap(notes -> notes).toList();
  }

  private Stream<CodedReason> ofTime() {
    if (!isTimed()) {
      return Stream.empty();
    }
    int epochs = run.hyperparameters().epochs();
    CodedReason timed = SettingNote.TIMED.reason(value(TIME), epochs);
    return TimeBudget.hasTimeToSpare(run, data)
        ? Stream.of(timed, SettingNote.TIME_TO_SPARE.reason(epochs))
        : Stream.of(timed);
  }

  private boolean isTimed() {
    return TimeText.secondsOf(run.hyperparameters()) > 0;
  }

  private boolean applies(SettingNote note, NetworkLayout layout) {
    Hyperparameters settings = run.hyperparameters();
    int epochs = settings.epochs();
    double warmup = value(WARMUP_EPOCHS);
    return switch (note) {
      case IDLE_GRADIENT -> isGiven(GRADIENT, "exact") && !samples(layout);
      case IDLE_ADAMW -> isGiven(OPTIMIZER, "adamw") && value(WEIGHT_DECAY) == 0;
      case IDLE_MUON -> isGiven(OPTIMIZER, "muon") && layout.muonMultiplyAdds(settings) == 0;
      case IDLE_ADAMW_FACTOR ->
          isGiven(ADAMW_FACTOR) && value(ADAMW_FACTOR) != 1 && !value(OPTIMIZER).equals("muon");
      case IDLE_SCHEDULE -> isGiven(SCHEDULE, "cosine") && warmup >= epochs;
      case IDLE_WARMUP ->
          isGiven(WARMUP_EPOCHS)
              && warmup > 0
              && warmup * maxIterationsPerEpoch() <= 1
              && value(SCHEDULE).equals("constant");
      case IDLE_SMOOTHING -> isGiven(LABEL_SMOOTHING, 0.0) && layout.target().labelSmoothing() > 0;
      case IDLE_SHIFT ->
          isGiven(SHIFT) && value(SHIFT) > 0 && layout.hasOwnLayers() && shiftInPixels() < 0.5;
      case IDLE_AVERAGING -> isGiven(MIRROR_AVERAGING, true) && !value(MIRROR);
      case IDLE_PATIENCE -> isGiven(PATIENCE) && value(PATIENCE) >= epochs;
      case IDLE_KEEP -> isGiven(KEEP, "best") && epochs == 1 && !settings.fineTunes();
      case IDLE_TIME -> isGiven(TIME) && !TimeBudget.appliesTo(run, data);
      case IDLE_EPOCHS -> isGiven(EPOCHS) && isTimed();
      default -> false;
    };
  }

  /** Returns whether only a sample of each batch would take part in the backward pass. */
  private boolean samples(NetworkLayout layout) {
    return run.hyperparameters().fineTunes()
        || (layout.classifiesPictures()
            && !LayerSettings.isReplaced(GRADIENT, run.hyperparameters().additional()));
  }

  private double maxIterationsPerEpoch() {
    long items =
        run.hyperparameters().folds() > 1 ? data.view().items() : data.view().trainingItems();
    return Math.ceil((double) items / run.hyperparameters().batchSize());
  }

  private double shiftInPixels() {
    return value(SHIFT) * Math.max(data.shape().length(0), data.shape().length(1));
  }

  private boolean isGiven(HyperparameterDefinition<?> setting) {
    return given.contains(setting.key());
  }

  private <T> boolean isGiven(HyperparameterDefinition<T> setting, T wanted) {
    return isGiven(setting) && value(setting).equals(wanted);
  }

  private <T> T value(HyperparameterDefinition<T> setting) {
    return run.hyperparameters().get(setting, run.model());
  }

  /** Warns about a value of {@code --workers} with which a run can lose accuracy. */
  private Optional<CodedReason> ofFixedWorkers() {
    Hyperparameters settings = run.hyperparameters();
    Integer workers = run.workers();
    // Folds are divided among the workers, and give the same model on any number of them.
    if (workers == null || settings.folds() > 1) {
      return Optional.empty();
    }

    long trainingItems = data.view().trainingItems();
    long batches = (trainingItems + settings.batchSize() - 1) / settings.batchSize();
    long most = Math.max(HARMLESS_WORKERS, batches * settings.epochs() / MIN_ITERATIONS_PER_WORKER);
    int training = WorkerLimit.of(workers, data.sizedJob(run.model(), settings)).max();
    return training > most
        ? Optional.of(SettingNote.MANY_WORKERS.reason(training, most))
        : Optional.empty();
  }
}
