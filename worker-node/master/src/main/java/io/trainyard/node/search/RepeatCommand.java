package io.trainyard.node.search;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunFieldLimits;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.search.SearchFinal;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.Search;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The command that trains a model like that of a trial again. */
final class RepeatCommand {
  private RepeatCommand() {}

  static String of(Run trial, Search search) {
    if (trial.spec() instanceof ScriptRunSpec run) {
      return of(run.script().masked());
    }
    TrainingSpec spec = trial.training();
    List<String> words = new ArrayList<>();
    // The encoder decides the model type.
    boolean pretrained = Encoder.inFrontOf(spec.hyperparameters()).isPresent();
    words.add(
        "trainyard train" + (pretrained ? "" : " " + spec.model().name().toLowerCase(Locale.ROOT)));
    words.add("--dataset " + quoted(sameVersion(spec.dataset(), trial.datasetId())));
    Hyperparameters settings = withEpochsLearned(trial);
    for (HyperparameterDefinition<?> known : HyperparameterCatalog.all()) {
      if (LayerSettings.applies(known, spec.model(), settings)
          && (isNeeded(known, settings) || followsDataset(known, search))) {
        words.add(known.option() + " " + quoted(text(known, settings, spec.model())));
      }
    }
    if (spec.workers() != null) {
      words.add("--workers " + spec.workers());
    }
    return String.join(" ", words);
  }

  /** The folders of the submitter are not known here. */
  private static String of(ScriptSpec script) {
    ScriptJob job = Objects.requireNonNull(script.job());
    List<String> words = new ArrayList<>(List.of("trainyard run --queue"));
    if (job.gpus() > 0) {
      words.add("--gpus " + job.gpus());
    }
    if (job.data() != null) {
      words.add("--data " + quoted(Objects.requireNonNullElse(job.dataPath(), "data")));
    }
    job.variables().keySet().stream()
        .filter(name -> !ScriptJob.NO_HOOKS.containsKey(name))
        .forEach(name -> words.add("--env " + name));
    words.add("--");
    script.command().forEach(word -> words.add(quoted(word)));
    return String.join(" ", words);
  }

  /** A run on version 1 records the plain name, which means a later version once there is one. */
  static String sameVersion(String ref, @Nullable String id) {
    if (id == null
        || id.startsWith(ref)
        || ref.equals(TaskRequest.DEFAULT_DATASET)
        || ref.matches(".+@\\d+")) {
      return ref;
    }
    String first = ref + "@1";
    return first.length() > RunFieldLimits.MAX_NAME_LENGTH ? id : first;
  }

  /** A trial omits its model type's defaults, but the command starts from those of the dataset. */
  private static boolean followsDataset(HyperparameterDefinition<?> known, Search search) {
    TrainingSpec common = search.spec().run().training();
    SearchFinal last = search.submission().searchFinal();
    boolean ofPictures =
        last != null
            && (common.model() == ModelType.CNN || last.defaultRun().model() == ModelType.CNN)
            && last.defaultRun().hyperparameters().additional().containsKey(known.key());
    return ofPictures || common.hyperparameters().additional().containsKey(known.key());
  }

  /** A run with an encoder needs all settings, because its defaults differ from those of an MLP. */
  private static boolean isNeeded(HyperparameterDefinition<?> known, Hyperparameters settings) {
    boolean ofHead =
        Encoder.inFrontOf(settings).isPresent()
            && known != HyperparameterCatalog.LAYERS
            && known.group() != HyperparameterDefinition.Group.AUGMENTATION;
    // Recordings get a schedule and folds, also with a model type; a single network has to be
    // named.
    boolean oneFold =
        known.equals(HyperparameterCatalog.FOLDS)
            && settings.additional().containsKey(HyperparameterCatalog.SCHEDULE.key());
    return ofHead
        || oneFold
        || !HyperparameterCatalog.additional().contains(known)
        || settings.additional().containsKey(known.key());
  }

  /** Returns the settings with the epochs trained, which a search out of time shortens. */
  static Hyperparameters withEpochsLearned(Run trial) {
    return trial
        .steering()
        .latest(SteerKey.EPOCHS)
        .filter(Steering::applied)
        .map(steering -> trial.training().hyperparameters().withEpochs(epochs(trial, steering)))
        .orElse(trial.training().hyperparameters());
  }

  private static int epochs(Run trial, Steering steering) {
    RunResult result = trial.result();
    return result == null ? (int) steering.value() : result.epochs();
  }

  private static <T> String text(
      HyperparameterDefinition<T> known, Hyperparameters settings, ModelType model) {
    return known.type().toText(settings.get(known, model));
  }

  private static String quoted(String word) {
    return word.matches("[\\w./+:@%,=~-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
