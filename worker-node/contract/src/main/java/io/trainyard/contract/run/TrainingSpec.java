package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.encoder.Encoder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The complete, validated settings of a training.
 *
 * @param dataset the requested id or name; the first attempt determines which dataset it stands for
 * @param workers how many workers train the run together; null for one, and the free ones of other
 *     computers
 * @param choice why the master has chosen the model type; null if there is nothing to say
 * @param predict the kind of label; null for classes, and if the dataset was not yet stored
 * @param submittedBy the name of a person; null for the host
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonDeserialize // Without this, it would inherit the reader of RunSpec.
public record TrainingSpec(
    ModelType model,
    String dataset,
    Hyperparameters hyperparameters,
    @Nullable String name,
    List<String> tags,
    @Nullable Integer workers,
    @Nullable ModelChoice choice,
    @Nullable LabelKind predict,
    @Nullable String submittedBy)
    implements RunSpec {
  public TrainingSpec {
    tags = List.copyOf(tags);
  }

  /** The settings of a run whose request named the model type. */
  public static TrainingSpec of(
      ModelType model,
      String dataset,
      Hyperparameters hyperparameters,
      @Nullable String name,
      List<String> tags,
      @Nullable Integer workers) {
    return new TrainingSpec(model, dataset, hyperparameters, name, tags, workers, null, null, null);
  }

  /** The settings of a run that leaves the number of workers open. */
  public static TrainingSpec of(
      ModelType model,
      String dataset,
      Hyperparameters hyperparameters,
      @Nullable String name,
      List<String> tags) {
    return TrainingSpec.of(model, dataset, hyperparameters, name, tags, null);
  }

  @Override
  public TrainingSpec withName(String newName) {
    return with(newName, dataset, hyperparameters, choice);
  }

  /** Returns a copy with another name for its dataset. */
  public TrainingSpec withDataset(String ref) {
    return with(name, ref, hyperparameters, choice);
  }

  /** Returns a copy that records why the master has chosen its model type. */
  public TrainingSpec withChoice(@Nullable ModelChoice why) {
    return with(name, dataset, hyperparameters, why);
  }

  /** Returns a copy with other hyperparameters. */
  public TrainingSpec withHyperparameters(Hyperparameters settings) {
    return with(name, dataset, settings, choice);
  }

  /** A trial, clone or continuation of a weaker model is also weaker, and keeps the reason. */
  public TrainingSpec derivedFrom(TrainingSpec origin) {
    boolean weaker = origin.choice != null && origin.choice.missedEncoder().isPresent();
    return weaker && model == origin.model && encoder().equals(origin.encoder())
        ? withChoice(origin.choice)
        : this;
  }

  /** Returns a copy that records what is predicted. */
  public TrainingSpec withPredict(@Nullable LabelKind kind) {
    LabelKind stated = LabelKind.unlessClasses(kind);
    return new TrainingSpec(
        model, dataset, hyperparameters, name, tags, workers, choice, stated, submittedBy);
  }

  /** What the run predicts; classes if that is not recorded. */
  public LabelKind label() {
    return LabelKind.orClasses(predict);
  }

  /** Returns a copy that so many workers train together. */
  public TrainingSpec withWorkers(int count) {
    return new TrainingSpec(
        model, dataset, hyperparameters, name, tags, count, choice, predict, submittedBy);
  }

  @Override
  public TrainingSpec by(@Nullable String person) {
    return new TrainingSpec(
        model, dataset, hyperparameters, name, tags, workers, choice, predict, person);
  }

  private TrainingSpec with(
      @Nullable String title, String ref, Hyperparameters settings, @Nullable ModelChoice why) {
    return new TrainingSpec(model, ref, settings, title, tags, workers, why, predict, submittedBy);
  }

  @Override
  public String kindInName() {
    return RunNames.kind(model, encoder().isPresent(), label());
  }

  @Override
  public Optional<Encoder> encoder() {
    return Encoder.of(hyperparameters);
  }
}
