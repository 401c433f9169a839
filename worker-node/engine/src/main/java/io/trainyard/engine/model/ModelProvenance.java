package io.trainyard.engine.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.graph.Parameter;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.PlattScaling;
import io.trainyard.engine.targets.RegressionTarget;
import io.trainyard.engine.targets.TemperatureScaling;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The description of a model and of its training, which model files and checkpoints store as JSON.
 * With the parameters, it is enough to build the network again. It contains no time, so the same
 * training always gives the same file.
 *
 * @param datasetId the dataset on which the model was trained
 * @param synthetic whether Trainyard generated the dataset
 * @param labels the name of each class
 * @param epochs the number of epochs trained
 * @param iterations the number of batches trained on
 * @param preparation how an item is made from a row or a picture; null for MNIST and in older
 *     files. The example values of a table are replaced with invented ones
 * @param margin the distance from their targets within which 90 % of a regression's predictions
 *     lie; null for classification, and before the first validation
 * @param networks the number of networks whose outputs are averaged; null for one
 * @param temperature the temperature that calibrates the probabilities: each is raised to the power
 *     of 1 / temperature, and then they are normalised; null if they are not calibrated
 * @param tags the calibration and threshold of each tag; null for other labels, and in checkpoints
 * @param shift see {@link Calibration#shift}
 * @param boxThreshold see {@link Calibration#boxThreshold}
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
    @Nullable Preparation preparation,
    @Nullable Double margin,
    @Nullable Integer networks,
    @Nullable Double temperature,
    @Nullable List<PlattScaling> tags,
    @Nullable Double shift,
    @Nullable Double boxThreshold) {
  /** This limit for files is above the number of folds that any run can have. */
  public static final int MAX_NETWORKS = 32;

  public ModelProvenance {
    // Untrusted JSON may omit these fields.
    Objects.requireNonNull(model, "model");
    Objects.requireNonNull(datasetId, "datasetId");
    Objects.requireNonNull(hyperparameters, "hyperparameters");
    Objects.requireNonNull(versions, "versions");
    itemShape = List.copyOf(itemShape);
    labels = List.copyOf(labels);
    // Real values are removed here, so that files of earlier versions lose them, too.
    preparation = ModelKinds.of(preparation).withoutRealItems().orElse(preparation);
    if (margin != null && !(margin >= 0 && Double.isFinite(margin))) {
      throw new IllegalArgumentException("a margin of " + margin);
    }
    if (networks != null && (networks < 2 || networks > MAX_NETWORKS)) {
      throw new IllegalArgumentException(networks + " networks");
    }
    if (temperature != null && !TemperatureScaling.isValid(temperature)) {
      throw new IllegalArgumentException("a temperature of " + temperature);
    }
    if (shift != null && !(Double.isFinite(shift) && !LabelKind.of(preparation).hasClasses())) {
      throw new IllegalArgumentException("a shift of " + shift);
    }
    if (boxThreshold != null && !(boxThreshold > 0 && boxThreshold < 1)) {
      throw new IllegalArgumentException("a threshold of " + boxThreshold);
    }
    if (labels.size() != classes) {
      throw new IllegalArgumentException(labels.size() + " labels for " + classes + " classes");
    }
    tags = tags == null ? null : List.copyOf(tags);
    if (tags != null && (tags.size() != classes || !LabelKind.of(preparation).isList())) {
      throw new IllegalArgumentException("the calibration does not fit the tags");
    }
  }

  /** Describes one untrained network, without counts or calibration. */
  public static ModelProvenance untrained(
      ModelType model,
      String datasetId,
      boolean synthetic,
      List<Integer> itemShape,
      List<String> labels,
      Hyperparameters hyperparameters,
      @Nullable Preparation preparation) {
    return new ModelProvenance(
        model,
        datasetId,
        synthetic,
        itemShape,
        labels.size(),
        labels,
        hyperparameters,
        /* epochs= */ 0,
        /* iterations= */ 0,
        SoftwareVersions.current(),
        preparation,
        /* margin= */ null,
        /* networks= */ null,
        /* temperature= */ null,
        /* tags= */ null,
        /* shift= */ null,
        /* boxThreshold= */ null);
  }

  public ModelProvenance withProgress(Hyperparameters effective, int epochs, int iterations) {
    return with(effective, epochs, iterations, preparation, networks, calibration());
  }

  /**
   * Returns the layout of the model's networks.
   *
   * @throws UnsupportedShapeException if no network can have this shape
   * @throws TrainyardException for an unknown hyperparameter, which a damaged file can contain
   */
  public NetworkLayout layout() {
    hyperparameters.requireKnown();
    ItemShape item = new ItemShape(itemShape);
    Optional<Embedding> embedding = embedding();
    embedding.ifPresent(step -> step.check(item));
    ItemShape input = embedding.map(Embedding::shape).orElse(item);
    return NetworkLayout.of(model, input, classes, preparation, hyperparameters);
  }

  public ModelProvenance withPreparation(Preparation completed) {
    return with(hyperparameters, epochs, iterations, completed, networks, calibration());
  }

  public ModelProvenance withMargin(@Nullable Double measured) {
    return with(new Calibration(temperature, measured, tags, shift, boxThreshold));
  }

  public ModelProvenance withNetworks(int count) {
    Integer several = count == 1 ? null : count;
    return with(hyperparameters, epochs, iterations, preparation, several, calibration());
  }

  public ModelProvenance with(Calibration fitted) {
    return with(hyperparameters, epochs, iterations, preparation, networks, fitted);
  }

  public Calibration calibration() {
    return new Calibration(temperature, margin, tags, shift, boxThreshold);
  }

  public int networkCount() {
    return networks == null ? 1 : networks;
  }

  /** Returns the number of parameters of all networks and adapters together. */
  public long totalParameterCount() {
    return layout().parameterCount() * networkCount() + adapterParameterCount();
  }

  /** Returns the number of LoRA parameters, which is 0 unless the encoder is fine-tuned. */
  public int adapterParameterCount() {
    return tunedEncoder()
        .map(encoder -> Parameter.sizeOf(LoraAdapters.parametersOf(encoder)))
        .orElse(0);
  }

  public Optional<Encoder> tunedEncoder() {
    return Encoder.of(hyperparameters).filter(encoder -> hyperparameters.fineTunes());
  }

  /** Calibrates the mean output of the networks for one item. */
  public float[] calibrated(float[] output) {
    return calibration().apply(output);
  }

  private ModelProvenance with(
      Hyperparameters hyperparameters,
      int epochs,
      int iterations,
      @Nullable Preparation preparation,
      @Nullable Integer networks,
      Calibration calibration) {
    return new ModelProvenance(
        model,
        datasetId,
        synthetic,
        itemShape,
        classes,
        labels,
        hyperparameters,
        epochs,
        iterations,
        versions,
        preparation,
        calibration.margin(),
        networks,
        calibration.temperature(),
        calibration.tags(),
        calibration.shift(),
        calibration.boxThreshold());
  }

  /** Returns the target of a regression model, without the cost of building its {@link #layout}. */
  public RegressionTarget regressionTarget() {
    return RegressionTarget.of(
        label().numberScale().orElseThrow(),
        hyperparameters.get(HyperparameterCatalog.ANSWER, model));
  }

  /**
   * Returns the margin of a regression's prediction interval, or a default if none was measured.
   */
  public double rangeMargin() {
    return margin == null ? RegressionTarget.BASELINE_MARGIN : margin;
  }

  /** Returns the embedding in front of the network, or empty if the network takes raw items. */
  public Optional<Embedding> embedding() {
    return kind().embedding(model, hyperparameters, new ItemShape(itemShape));
  }

  public LabelType label() {
    return LabelType.of(preparation, labels);
  }

  public ModelKind kind() {
    return ModelKinds.of(preparation);
  }

  /** Returns the number of floats in the optimizer's state for one network. */
  public int optimizerStateSize() {
    long size =
        (layout().description().trainedParameterCount() + adapterParameterCount())
            * Optimizer.of(hyperparameters, model).momentCount();
    return Math.toIntExact(size);
  }
}
