package io.trainyard.contract.run;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.TrainyardException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The body of the REST request that submits a run. All fields are optional and have defaults.
 *
 * @param dataset id or name of the dataset; default {@code mnist}
 * @param workers how many workers train the run together, 1 to 64 and at most the batch size;
 *     default all that are free
 * @param name name of the run, up to 80 printable characters
 * @param tags up to 20 tags of up to 40 printable characters
 * @param priority -100 to 100, default 0; runs with a higher priority start first
 * @param additional values for {@link HyperparameterCatalog#additional}, by key; in JSON, they are
 *     fields beside the others
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TaskRequest(
    @Nullable String dataset,
    @Nullable Integer epochs,
    @Nullable Integer batchSize,
    @Nullable Double learningRate,
    @Nullable Long seed,
    @Nullable Integer workers,
    @Nullable String name,
    @Nullable List<String> tags,
    @Nullable Integer priority,
    @JsonAnySetter @JsonAnyGetter Map<String, Object> additional) {

  public static final String DEFAULT_DATASET = "mnist";
  public static final int MAX_WORKERS = 64;

  public static final TaskRequest DEFAULTS =
      new TaskRequest(null, null, null, null, null, null, null, null, null, Map.of());

  public TaskRequest {
    tags = tags == null ? null : List.copyOf(tags);
    additional = HyperparameterValidation.requested(additional, TaskRequest.class);
  }

  /** A request that leaves all but the dataset to the defaults. */
  public static TaskRequest ofDataset(String dataset) {
    return new TaskRequest(dataset, null, null, null, null, null, null, null, null, Map.of());
  }

  public TaskRequest withEpochs(@Nullable Integer other) {
    return new TaskRequest(
        dataset, other, batchSize, learningRate, seed, workers, name, tags, priority, additional);
  }

  public TaskRequest withSeed(@Nullable Long other) {
    return new TaskRequest(
        dataset, epochs, batchSize, learningRate, other, workers, name, tags, priority, additional);
  }

  public TaskRequest withWorkers(@Nullable Integer other) {
    return new TaskRequest(
        dataset, epochs, batchSize, learningRate, seed, other, name, tags, priority, additional);
  }

  public TaskRequest withName(@Nullable String other) {
    return new TaskRequest(
        dataset, epochs, batchSize, learningRate, seed, workers, other, tags, priority, additional);
  }

  public TaskRequest withTags(List<String> other) {
    return new TaskRequest(
        dataset, epochs, batchSize, learningRate, seed, workers, name, other, priority, additional);
  }

  /** Returns a copy with a value of {@link HyperparameterCatalog#TIME} in place of the epochs. */
  public TaskRequest withTime(String time) {
    Map<String, Object> all = new HashMap<>(additional);
    all.put(HyperparameterCatalog.TIME.key(), time);
    return withEpochs(null).withAdditional(all);
  }

  public TaskRequest withAdditional(Map<String, Object> other) {
    return new TaskRequest(
        dataset, epochs, batchSize, learningRate, seed, workers, name, tags, priority, other);
  }

  /**
   * Fills in the defaults of the model type, which suit MNIST. Throws a problem that names an
   * invalid field.
   */
  public TrainingSpec toSpec(ModelType model) {
    return toSpec(model, Hyperparameters.defaultsOf(model));
  }

  /** Like {@link #toSpec(ModelType)}, with the defaults for this dataset. */
  public TrainingSpec toSpec(ModelType model, DatasetView known) {
    return toSpec(model, Hyperparameters.defaultsOf(model, known));
  }

  /** Like {@link #toSpec(ModelType)}, with these defaults. */
  public TrainingSpec toSpec(ModelType model, Hyperparameters defaults) {
    Hyperparameters settings =
        new Hyperparameters(
            epochs == null ? defaults.epochs() : epochs,
            batchSize == null ? defaults.batchSize() : batchSize,
            learningRate == null ? defaults.learningRate() : learningRate,
            seed == null ? defaults.seed() : seed,
            HyperparameterValidation.chosen(additional, defaults.additional(), model));
    String wanted = datasetOrDefault();
    String label =
        name == null ? null : RunFieldLimits.line("name", name, RunFieldLimits.MAX_NAME_LENGTH);
    if (priority != null) {
      RunFieldLimits.priority(priority);
    }
    checkWorkers(settings.batchSize());
    return TrainingSpec.of(
        model,
        wanted,
        settings,
        label,
        tags == null ? List.of() : RunFieldLimits.tags(tags),
        workers);
  }

  /** The id or name of the dataset. Throws a problem if the given one cannot be either. */
  public String datasetOrDefault() {
    return dataset == null
        ? DEFAULT_DATASET
        : RunFieldLimits.line("dataset", dataset, RunFieldLimits.MAX_NAME_LENGTH);
  }

  /** Returns a copy that leaves one of the additional hyperparameters to the defaults. */
  public TaskRequest without(HyperparameterDefinition<?> hyperparameter) {
    Map<String, Object> others = new HashMap<>(additional);
    others.remove(hyperparameter.key());
    return withAdditional(others);
  }

  private void checkWorkers(int batch) {
    if (workers != null && (workers < 1 || workers > MAX_WORKERS || workers > batch)) {
      throw TrainyardException.ofField(
          INVALID_REQUEST,
          "workers",
          "workers must be a whole number from 1 to "
              + Math.min(MAX_WORKERS, batch)
              + (batch < MAX_WORKERS ? ", the batch size" : "")
              + ", not "
              + workers
              + ".");
    }
  }
}
