package io.trainyard.engine.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.encoder.Embedding;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records how a model was trained; stored in its file. Together with the arrays it is enough to
 * build the network again. It contains no time, so the same training always gives the same file.
 *
 * @param datasetId the dataset that the model learned from
 * @param synthetic whether Trainyard generated the dataset
 * @param itemShape shape of the model's items
 * @param labels the class names, one per class
 * @param epochs epochs learned
 * @param iterations batches learned
 * @param preparation how an item is made from a row or a picture; null for MNIST and in older files
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ModelProvenance(
    ModelType model,
    String datasetId,
    boolean synthetic,
    List<Integer> itemShape,
    int classes,
    List<String> labels,
    Hyperparameters hyperparameters,
    int epochs,
    int iterations,
    SoftwareVersions versions,
    @Nullable Preparation preparation) {
  public ModelProvenance {
    // Untrusted JSON may omit them.
    Objects.requireNonNull(model, "model");
    Objects.requireNonNull(datasetId, "datasetId");
    Objects.requireNonNull(hyperparameters, "hyperparameters");
    Objects.requireNonNull(versions, "versions");
    itemShape = List.copyOf(itemShape);
    labels = List.copyOf(labels);
    if (labels.size() != classes) {
      throw new IllegalArgumentException(labels.size() + " labels for " + classes + " classes");
    }
  }

  /** The same provenance with new hyperparameters and counts. */
  public ModelProvenance withProgress(Hyperparameters effective, int epochs, int iterations) {
    return new ModelProvenance(
        model,
        datasetId,
        synthetic,
        itemShape,
        classes,
        labels,
        effective,
        epochs,
        iterations,
        versions,
        preparation);
  }

  /**
   * Returns the network's input layout.
   *
   * @throws UnsupportedShapeException if no network can have this shape
   * @throws TrainyardException if this version does not know one of the hyperparameters
   */
  public NetworkLayout layout() {
    hyperparameters.requireKnown();
    ItemShape item = new ItemShape(itemShape);
    Optional<Embedding> embedding = embedding();
    embedding.ifPresent(step -> step.check(item));
    ItemShape input = embedding.map(step -> ItemShape.of(step.size())).orElse(item);
    return NetworkLayout.of(model, input, classes, hyperparameters);
  }

  /** The step in front of the network; empty if the network takes the items as they are. */
  public Optional<Embedding> embedding() {
    return Embedding.of(hyperparameters, new ItemShape(itemShape), preparation);
  }

  /** How many numbers the optimizer keeps between two steps. */
  public int optimizerStateSize() {
    long size = layout().parameters() * Optimizer.of(hyperparameters, model).moments();
    return Math.toIntExact(size);
  }
}
