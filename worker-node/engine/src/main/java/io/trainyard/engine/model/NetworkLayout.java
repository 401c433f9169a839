package io.trainyard.engine.model;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.architecture.InputFormat;
import io.trainyard.engine.architecture.MirrorAveraging;
import io.trainyard.engine.architecture.NetworkArchitecture;
import io.trainyard.engine.architecture.OwnLayersArchitecture;
import io.trainyard.engine.architecture.ShapeObstacle;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.network.LayerMemory;
import io.trainyard.engine.network.NetworkDescription;
import io.trainyard.engine.probe.LayerRows;
import io.trainyard.engine.targets.ItemTarget;
import io.trainyard.engine.targets.Target;
import io.trainyard.simd.optimizer.ParameterTensor;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The shape of a network: its input, its layers and what it predicts. It needs no native library.
 *
 * @param description follows from the other components; see also {@link #withDropout}
 */
public record NetworkLayout(
    ModelType model,
    ItemShape itemShape,
    Target target,
    NetworkArchitecture architecture,
    NetworkDescription description) {
  public static final int MAX_CLASSES = 1000;

  /** The largest network that a file may describe. */
  public static final long MAX_PARAMETERS = 100_000_000;

  /**
   * The largest network that can be trained, which is enough for pictures of 256 x 256 pixels with
   * the default layers. Outside the heap, a worker needs 36 bytes for each parameter: 4 for the
   * weight, 4 for its gradient, 8 for the optimizer's state, 12 for the copy that becomes a
   * checkpoint, and 8 for the best and the last weights. Rounds with helpers take 16 more, but do
   * not overlap with the copy of the last weights. The master needs 4 bytes to predict.
   */
  public static final long MAX_TRAINABLE_PARAMETERS = 32_000_000;

  /** Throws the {@link LayerFault} of own layers that do not fit the items. */
  public static NetworkLayout of(
      ModelType model, ItemShape itemShape, Target target, NetworkArchitecture architecture) {
    return new NetworkLayout(
        model,
        itemShape,
        target,
        architecture,
        architecture.describe(itemShape, target.outputSize(), 0));
  }

  /**
   * Returns the layout of a classifier.
   *
   * @param hyperparameters only those that change the layers or the loss matter
   * @throws UnsupportedShapeException if the model cannot take the items; the message says why
   */
  public static NetworkLayout of(
      ModelType model, ItemShape item, int classes, Hyperparameters hyperparameters) {
    return of(model, item, classes, null, hyperparameters);
  }

  /** Returns the layout for any label. The preparation says whether that is a number or tags. */
  public static NetworkLayout of(
      ModelType model,
      ItemShape item,
      int classes,
      @Nullable Preparation preparation,
      Hyperparameters hyperparameters) {
    if (classes < LabelKind.of(preparation).minClasses() || classes > MAX_CLASSES) {
      throw new UnsupportedShapeException(
          model,
          item,
          ShapeObstacle.of(CodedReason.of(ReasonCode.MODEL_CLASSES, MAX_CLASSES, classes)));
    }
    ModelKind kind = ModelKinds.of(preparation);
    refuse(model, item, kind.obstacle(model));
    NetworkArchitecture architecture = kind.architecture(model, hyperparameters);
    refuse(model, item, architecture.obstacle(item));
    Target target =
        ModelKinds.target(
            LabelType.of(preparation, Collections.nCopies(classes, "")),
            item,
            labelSmoothing(
                architecture, hyperparameters.get(HyperparameterCatalog.LABEL_SMOOTHING, model)),
            hyperparameters.get(HyperparameterCatalog.ANSWER, model));
    NetworkLayout layout = NetworkLayout.of(model, item, target, architecture);
    if (layout.hasLargeLayers()) {
      // A file must not describe layers that would fill the heap of a master either.
      layout.checkTrainable();
    } else if (layout.parameterCount() > MAX_PARAMETERS) {
      throw new UnsupportedShapeException(
          model,
          item,
          ShapeObstacle.of(
              "the network would have "
                  + layout.parameterCount()
                  + " parameters, more than "
                  + MAX_PARAMETERS
                  + "; scale the items down or choose smaller layers.",
              ReasonCode.MODEL_TOO_LARGE,
              layout.parameterCount(),
              MAX_PARAMETERS));
    }
    return layout;
  }

  private static float labelSmoothing(NetworkArchitecture architecture, double chosen) {
    return chosen > 0 ? (float) chosen : architecture.labelSmoothing();
  }

  private static void refuse(ModelType model, ItemShape item, Optional<ShapeObstacle> obstacle) {
    if (obstacle.isPresent()) {
      throw new UnsupportedShapeException(model, item, obstacle.get());
    }
  }

  /**
   * Checks that the workers have enough memory for this network.
   *
   * @throws UnsupportedShapeException if not; the message says what to do. Own layers throw a
   *     {@link LayerFault} instead
   */
  public void checkTrainable() {
    if (hasLargeLayers()) {
      LayerMemory.check(description, MAX_TRAINABLE_PARAMETERS);
    }
    if (parameterCount() <= MAX_TRAINABLE_PARAMETERS) {
      return;
    }
    boolean filters = HyperparameterCatalog.FILTERS.defaultOf(model).isPresent();
    String layers = filters ? "fewer units or filters" : "fewer units";
    String items =
        itemShape.rank() == 1 || architecture.inputFormat() == InputFormat.CHANNELS_BY_STEPS
            ? ""
            : ", or import smaller pictures (--resize)";
    throw new UnsupportedShapeException(
        model,
        itemShape,
        ShapeObstacle.of(
            String.format(
                Locale.ROOT,
                "the network would have %,d parameters, but at most %,d fit into the memory of a"
                    + " worker. Choose %s%s.",
                parameterCount(),
                MAX_TRAINABLE_PARAMETERS,
                layers,
                items),
            ReasonCode.MODEL_TOO_LARGE,
            parameterCount(),
            MAX_TRAINABLE_PARAMETERS));
  }

  /** For work that needs a dense output layer, and that no run without one can ask for. */
  public ItemTarget itemTarget() {
    return target.perItem().orElseThrow();
  }

  /** Returns whether the network classifies pictures from their pixels, without an encoder. */
  public boolean classifiesPictures() {
    return target.classCount() > 0
        && itemShape.pictureChannels() > 0
        && architecture.inputFormat() != InputFormat.CHANNELS_BY_STEPS;
  }

  /** Returns the shape of one item at the network's input, see {@link InputFormat}. */
  public List<Integer> networkShape() {
    return architecture.inputFormat().shape(itemShape);
  }

  public long parameterCount() {
    return description.parameterCount();
  }

  /**
   * Returns whether the parameters of the other network mean the same. Its label smoothing may
   * differ.
   */
  public boolean hasSameNetworkAs(NetworkLayout other) {
    return target.withoutSmoothing().equals(other.target.withoutSmoothing())
        && other.equals(
            new NetworkLayout(model, itemShape, other.target, architecture, description));
  }

  /** Estimates the multiply-adds that Muon needs in each step; 0 for another optimizer. */
  public long muonMultiplyAdds(Hyperparameters settings) {
    return NetworkConfiguration.update(this, settings).tensors().stream()
        .mapToLong(ParameterTensor::muonMultiplyAdds)
        .sum();
  }

  /** Returns the table of layers of a run with these settings. */
  public LayerRows rows(Hyperparameters settings) {
    return new LayerRows(
        description, settings.fineTunes() ? Encoder.of(settings).orElse(null) : null);
  }

  /** Returns whether the memory of the layers has no bound but {@link LayerMemory#check}. */
  public boolean hasLargeLayers() {
    return hasOwnLayers() || target.perItem().isEmpty();
  }

  public boolean hasOwnLayers() {
    return architecture instanceof OwnLayersArchitecture;
  }

  /** Returns the description with the hyperparameter {@code dropout}, which only training needs. */
  NetworkDescription withDropout(Hyperparameters settings) {
    double rate = settings.get(HyperparameterCatalog.DROPOUT, model);
    return architecture.describe(itemShape, target.outputSize(), rate);
  }

  /** Returns empty if a run with these settings answers for a picture without its mirror image. */
  public Optional<MirrorAveraging> mirrorAveraging(Hyperparameters settings) {
    return settings.additional().containsKey(LayerSettings.AVERAGED_ANSWERS) && itemShape.rank() > 1
        ? Optional.of(MirrorAveraging.of(itemShape, architecture.inputFormat()))
        : Optional.empty();
  }

  /** Returns, for each input of the network, the index of its value in the stored item. */
  public int[] featureOrder() {
    return architecture.inputFormat().order(itemShape);
  }
}
