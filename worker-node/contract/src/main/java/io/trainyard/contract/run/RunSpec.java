package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.compat.ReleasedForm;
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
 * @param predict NUMBER if the dataset had such a label at the submission, otherwise null
 * @param newerDataset true if workers of 0.2.0 would misread the dataset: it has derived inputs, or
 *     test items that the folds train on. Otherwise null
 * @param predictsTags true if the label is tags, otherwise null. Released clients could not read
 *     that in {@code predict}
 * @param submittedBy the name of a person; null for the host
 * @param predictsBoxes true if the label is boxes, otherwise null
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
    @Nullable Boolean newerDataset,
    @Nullable Boolean predictsTags,
    @Nullable String submittedBy,
    @Nullable Boolean predictsBoxes,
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
        model,
        dataset,
        hyperparameters,
        name,
        tags,
        workers,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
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
    return withData(kind, newerDataset);
  }

  /** What {@link #withPredict} was given. */
  public @Nullable LabelKind labelKind() {
    return ReleasedForm.Label.of(this).stated();
  }

  /** What the run predicts; classes if that is not recorded. */
  public LabelKind label() {
    return ReleasedForm.Label.of(this).kind();
  }

  /** Returns a copy that so many workers train together. */
  public RunSpec withWorkers(int count) {
    return new RunSpec(
        model,
        dataset,
        hyperparameters,
        name,
        tags,
        count,
        choice,
        predict,
        newerDataset,
        predictsTags,
        submittedBy,
        predictsBoxes,
        script);
  }

  /** Returns a copy that records whether older workers would misread its dataset. */
  public RunSpec withNewerDataset(@Nullable Boolean has) {
    return withData(labelKind(), has);
  }

  /** Returns a copy that belongs to this person; null stands for the host. */
  public RunSpec by(@Nullable String person) {
    return new RunSpec(
        model,
        dataset,
        hyperparameters,
        name,
        tags,
        workers,
        choice,
        predict,
        newerDataset,
        predictsTags,
        person,
        predictsBoxes,
        script);
  }

  private RunSpec with(
      @Nullable String title, String ref, Hyperparameters settings, @Nullable ModelChoice why) {
    return new RunSpec(
        model,
        ref,
        settings,
        title,
        tags,
        workers,
        why,
        predict,
        newerDataset,
        predictsTags,
        submittedBy,
        predictsBoxes,
        script);
  }

  private RunSpec withData(@Nullable LabelKind kind, @Nullable Boolean newer) {
    ReleasedForm.Label label = ReleasedForm.Label.of(kind);
    return new RunSpec(
        model,
        dataset,
        hyperparameters,
        name,
        tags,
        workers,
        choice,
        label.predict(),
        newer,
        label.tags(),
        submittedBy,
        label.boxes(),
        script);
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
        null,
        null,
        null,
        script);
  }
}
