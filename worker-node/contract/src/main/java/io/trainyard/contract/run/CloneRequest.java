package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.layers.LayerSettings;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a new run with the settings of an existing one. The fields given here replace that run's
 * settings; their limits are those of {@link TaskRequest}.
 *
 * @param model a {@link ModelType}, in upper or lower case
 * @param additional values for {@link HyperparameterCatalog#additional}, by key; in JSON, they are
 *     fields beside the others
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CloneRequest(
    @Nullable String model,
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

  public static final CloneRequest SAME =
      new CloneRequest(null, null, null, null, null, null, null, null, null, null, Map.of());

  public CloneRequest {
    tags = tags == null ? null : List.copyOf(tags);
    additional = HyperparameterValidation.requested(additional, CloneRequest.class);
  }

  /** The same settings on another dataset. Without a name, the run's own is kept. */
  public static CloneRequest ofDataset(String dataset, @Nullable String name) {
    return new CloneRequest(
        null, dataset, null, null, null, null, null, name, null, null, Map.of());
  }

  public CloneRequest withEpochs(int other) {
    return new CloneRequest(
        model,
        dataset,
        other,
        batchSize,
        learningRate,
        seed,
        workers,
        name,
        tags,
        priority,
        additional);
  }

  /** Returns a copy with a value of {@link HyperparameterCatalog#TIME} in place of the epochs. */
  public CloneRequest withTime(String time) {
    var all = LayerSettings.merged(additional, Map.of(HyperparameterCatalog.TIME.key(), time));
    return new CloneRequest(
        model, dataset, null, batchSize, learningRate, seed, workers, name, tags, priority, all);
  }

  /** The requested model type, or that of the existing run. Throws UNKNOWN_MODEL_TYPE. */
  public ModelType modelOr(ModelType parents) {
    if (model == null) {
      return parents;
    }
    try {
      return ModelType.parse(model);
    } catch (TrainyardException e) {
      throw TrainyardException.ofField(e.code(), "model", e.problem().detail());
    }
  }

  /**
   * The request for the new run: the fields given here, and the existing run's settings for the
   * rest.
   *
   * @param parents the complete settings of the existing run
   */
  public TaskRequest over(TaskRequest parents) {
    Integer batch = batchSize == null ? parents.batchSize() : batchSize;
    return new TaskRequest(
        dataset == null ? parents.dataset() : dataset,
        epochs == null ? parents.epochs() : epochs,
        batch,
        learningRate == null ? parents.learningRate() : learningRate,
        seed == null ? parents.seed() : seed,
        workers == null ? atMost(batch, parents.workers()) : workers,
        name == null ? parents.name() : name,
        tags == null ? parents.tags() : tags,
        priority == null ? parents.priority() : priority,
        LayerSettings.merged(parents.additional(), additional));
  }

  /** A smaller batch can need fewer workers than the existing run had. */
  private static @Nullable Integer atMost(@Nullable Integer batch, @Nullable Integer workers) {
    return batch == null || workers == null ? workers : Integer.valueOf(Math.min(batch, workers));
  }
}
