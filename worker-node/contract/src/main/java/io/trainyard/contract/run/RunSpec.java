package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.script.ScriptSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The complete, validated settings of a run.
 *
 * @param dataset the requested id or name; the first attempt determines which dataset it stands for
 * @param workers how many workers train the run together; null for one, and the free ones of other
 *     computers
 * @param choice why the master has chosen the model type; null if there is nothing to say
 * @param predict the kind of label; null for classes, and if the dataset was not yet stored
 * @param submittedBy the name of a person; null for the host
 * @param script null unless the run is that of a user's script. Model type, dataset and
 *     hyperparameters then only stand in
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunSpec(
    ModelType model,
    String dataset,
    Hyperparameters hyperparameters,
    @Nullable String name,
    List<String> tags,
    @Nullable Integer workers,
    @Nullable ModelChoice choice,
    @Nullable LabelKind predict,
    @Nullable String submittedBy,
    @Nullable ScriptSpec script) {
  public RunSpec {
    tags = List.copyOf(tags);
  }

  /** The settings of a run whose request named the model type. */
  public static RunSpec of(
      ModelType model,
      String dataset,
      Hyperparameters hyperparameters,
      @Nullable String name,
      List<String> tags,
      @Nullable Integer workers) {
    return new RunSpec(
        model, dataset, hyperparameters, name, tags, workers, null, null, null, null);
  }

  /** The settings of a run that leaves the number of workers open. */
  public static RunSpec of(
      ModelType model,
      String dataset,
      Hyperparameters hyperparameters,
      @Nullable String name,
      List<String> tags) {
    return RunSpec.of(model, dataset, hyperparameters, name, tags, null);
  }

  /** Returns a copy with this name. */
  public RunSpec withName(String newName) {
    return with(newName, dataset, hyperparameters, choice);
  }

  /** Returns a copy with another name for its dataset. */
  public RunSpec withDataset(String ref) {
    return with(name, ref, hyperparameters, choice);
  }

  /** Returns a copy that records why the master has chosen its model type. */
  public RunSpec withChoice(@Nullable ModelChoice why) {
    return with(name, dataset, hyperparameters, why);
  }

  /** Returns a copy with other hyperparameters. */
  public RunSpec withHyperparameters(Hyperparameters settings) {
    return with(name, dataset, settings, choice);
  }

  /** A trial, clone or continuation of a weaker model is also weaker, and keeps the reason. */
  public RunSpec derivedFrom(RunSpec origin) {
    boolean weaker = origin.choice != null && origin.choice.missedEncoder().isPresent();
    return weaker
            && model == origin.model
            && Encoder.of(hyperparameters).equals(Encoder.of(origin.hyperparameters))
        ? withChoice(origin.choice)
        : this;
  }

  /** Returns a copy that records what is predicted. */
  public RunSpec withPredict(@Nullable LabelKind kind) {
    LabelKind stated = LabelKind.unlessClasses(kind);
    return new RunSpec(
        model, dataset, hyperparameters, name, tags, workers, choice, stated, submittedBy, script);
  }

  /** What the run predicts; classes if that is not recorded. */
  public LabelKind label() {
    return LabelKind.orClasses(predict);
  }

  /** Returns a copy that so many workers train together. */
  public RunSpec withWorkers(int count) {
    return new RunSpec(
        model, dataset, hyperparameters, name, tags, count, choice, predict, submittedBy, script);
  }

  /** Returns a copy that belongs to this person; null stands for the host. */
  public RunSpec by(@Nullable String person) {
    return new RunSpec(
        model, dataset, hyperparameters, name, tags, workers, choice, predict, person, script);
  }

  private RunSpec with(
      @Nullable String title, String ref, Hyperparameters settings, @Nullable ModelChoice why) {
    return new RunSpec(
        model, ref, settings, title, tags, workers, why, predict, submittedBy, script);
  }

  /** The settings of the run of a script. */
  public static RunSpec of(ScriptSpec script, @Nullable String name, List<String> tags) {
    return new RunSpec(
        ModelType.MLP,
        script.title(),
        Hyperparameters.defaultsOf(ModelType.MLP),
        name,
        tags,
        null,
        null,
        null,
        null,
        script);
  }
}
