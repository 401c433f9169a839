package io.trainyard.contract.score;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.run.TrainingWork;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A setting with its old and its new value, both as users type them.
 *
 * @param key {@code model}, {@code dataset}, or the key of a hyperparameter
 */
public record SettingChange(String key, String before, String after) {

  /** Returns the settings that both runs have with different values, after any steering. */
  public static List<SettingChange> between(
      RunView earlier, RunView later, Function<RunView, String> datasetName) {
    Map<String, String> before = settingsOf(earlier);
    Map<String, String> after = settingsOf(later);
    if (later.parent() != null && later.parent().kind() == Lineage.Kind.CONTINUE) {
      // The earlier run may have stopped before its planned end.
      before.put(
          HyperparameterCatalog.EPOCHS.key(), String.valueOf(earlier.training().begunEpochs()));
    }
    if (isTimed(earlier) && isTimed(later) && later.steering().isEmpty()) {
      // Their epochs differ by chance, or follow from another change.
      after.remove(HyperparameterCatalog.EPOCHS.key());
    }
    if (Objects.equals(earlier.datasetId(), later.datasetId())) {
      after.remove("dataset");
    } else if (earlier.datasetId() != null && later.datasetId() != null) {
      before.put("dataset", datasetName.apply(earlier));
      after.put("dataset", datasetName.apply(later));
    }
    return differences(before, after);
  }

  /** Returns what a remedy changes in a run; nothing if it neither trains nor steers. */
  public static List<SettingChange> of(Remedy remedy, RunView run) {
    Map<String, String> before = settingsOf(run);
    Map<String, String> after = new LinkedHashMap<>();
    remedy.request().forEach((key, value) -> after.put(key, text(value)));
    // Advice names the run's own dataset.
    after.remove("dataset");
    String epochs = HyperparameterCatalog.EPOCHS.key();
    if (remedy.action().equals(Remedy.CONTINUE)
        && remedy.request().get(epochs) instanceof Number more) {
      before.put(epochs, String.valueOf(run.training().begunEpochs()));
      after.put(epochs, String.valueOf(run.training().begunEpochs() + more.longValue()));
    }
    return differences(before, after);
  }

  private static List<SettingChange> differences(
      Map<String, String> before, Map<String, String> after) {
    List<SettingChange> changes = new ArrayList<>();
    before.forEach(
        (key, old) -> changes.add(new SettingChange(key, old, after.getOrDefault(key, old))));
    return changes.stream().filter(change -> !change.before.equals(change.after)).toList();
  }

  private static Map<String, String> settingsOf(RunView run) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("model", run.work().modelName());
    run.asTraining().ifPresent(training -> values.put("dataset", training.dataset()));
    // Only an MLP has this hyperparameter, but any run can get an encoder in its place.
    values.put(HyperparameterCatalog.ENCODER.key(), Encoder.NONE);
    for (String name : run.work().settingNames()) {
      // A script outside a git repository has no commit.
      Optional.ofNullable(run.work().setting(name))
          .ifPresent(value -> values.put(name, text(value)));
    }
    if (isTimed(run) && run.state().isTerminal() && run.training().begunEpochs() > 0) {
      // With a time budget, the hyperparameter is only the expectation at the submission.
      values.put(HyperparameterCatalog.EPOCHS.key(), String.valueOf(run.training().begunEpochs()));
    }
    for (Steering steered : run.steering()) {
      HyperparameterDefinition<?> setting =
          steered.key() == SteerKey.LEARNING_RATE
              ? HyperparameterCatalog.LEARNING_RATE
              : HyperparameterCatalog.EPOCHS;
      if (steered.applied()) {
        double value =
            steered.key() == SteerKey.STOP ? run.training().begunEpochs() : steered.value();
        values.put(setting.key(), text(value));
      }
    }
    return values;
  }

  private static boolean isTimed(RunView run) {
    return run.work() instanceof TrainingWork training
        && TimeText.secondsOf(training.hyperparameters()) > 0;
  }

  private static String text(Object value) {
    return value instanceof List<?> sizes
        ? sizes.stream().map(String::valueOf).collect(Collectors.joining(","))
        : Remedy.text(value);
  }
}
