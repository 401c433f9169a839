package io.trainyard.engine.network;

import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.internal.layers.LayerSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Places layers one after the other: it gives them their names, shapes and parameters. A layer that
 * does not fit its input throws the {@link LayerFault} that says why.
 */
public final class DescriptionBuilder {
  /** Small weights let every position start with the same outputs. */
  private static final double CONVOLUTIONAL_OUTPUT_DEVIATION = 0.01;

  private final TensorShape input;
  private final double dropout;
  private final Map<String, Integer> countsByKeyword = new HashMap<>();
  private List<NetworkLayer> layers = new ArrayList<>();
  private TensorShape shape;
  private long parameterCount;
  private int numbered;
  private boolean editable;
  private boolean hasUnits;

  /**
   * The dropout applies to the input of each dense or LSTM layer but the first, and to that of the
   * output layer.
   */
  public DescriptionBuilder(TensorShape input, double dropout) {
    this.input = input;
    this.shape = input;
    this.dropout = dropout;
  }

  /** The layers from here on are those that users can edit. */
  public void beginHiddenLayers() {
    editable = true;
  }

  /** Adds a layer whose training does not depend on the layers after it. */
  public void add(LayerSpec spec, LayerTraining training) {
    place(spec, training, List.of());
  }

  /** Adds layers, each with the initial weights that suit its activation. */
  public void addAll(List<LayerSpec> specs) {
    for (int i = 0; i < specs.size(); i++) {
      LayerSpec spec = specs.get(i);
      List<LayerSpec> later = specs.subList(i + 1, specs.size());
      if (spec instanceof LayerSpec.Residual block) {
        addResidual(block);
      } else if (spec instanceof LayerSpec.Conv && !shape.isPicture()) {
        throw LayerFault.NEEDS_PICTURE.at(numbered + 1, spec.text(), shape.toString());
      } else {
        place(
            spec,
            spec instanceof LayerSpec.Lstm || saturates(later)
                ? LayerTraining.XAVIER
                : LayerTraining.HE,
            later);
      }
    }
  }

  public void add(LayerSpec spec) {
    addAll(List.of(spec));
  }

  /** Adds the output layer, and returns the description. */
  public NetworkDescription build(int outputSize, LayerTraining training) {
    if (shape.isSequence()) {
      throw LayerFault.GETS_STEPS.at(numbered + 1, NetworkLayer.OUTPUT);
    }
    editable = false;
    LayerSpec output = new LayerSpec.Dense(outputSize);
    addDropout();
    layers.add(placed(NetworkLayer.OUTPUT, output, null, training, List.of()));
    return new NetworkDescription(input, layers);
  }

  /**
   * Adds a 1x1 convolution as the output layer, which has an equal share of the outputs at each
   * position of the input.
   */
  public NetworkDescription buildConvolutional(int outputSize) {
    if (!shape.isPicture() || shape.height() != input.height() || shape.width() != input.width()) {
      throw LayerFault.NEEDS_TOKEN_GRID.at(
          numbered + 1, NetworkLayer.OUTPUT, shape.toString(), input.height(), input.width());
    }
    editable = false;
    addDropout();
    LayerSpec output = new LayerSpec.Conv(outputSize / (input.height() * input.width()), 1, 1, 0);
    layers.add(
        placed(
            NetworkLayer.OUTPUT,
            output,
            null,
            LayerTraining.normal(CONVOLUTIONAL_OUTPUT_DEVIATION),
            List.of()));
    return new NetworkDescription(input, layers);
  }

  private void place(LayerSpec spec, LayerTraining training, List<LayerSpec> later) {
    dropBefore(spec);
    layers.add(placed(name(spec), spec, nextNumber(), training, later));
  }

  private void dropBefore(LayerSpec spec) {
    if (spec instanceof LayerSpec.Dense || spec instanceof LayerSpec.Lstm) {
      if (hasUnits) {
        addDropout();
      }
      hasUnits = true;
    }
  }

  private void addDropout() {
    if (dropout > 0) {
      LayerSpec drop = new LayerSpec.Dropout(dropout);
      layers.add(placed(name(drop), drop, null, LayerTraining.HE, List.of()));
    }
  }

  private NetworkLayer placed(
      String name,
      LayerSpec spec,
      @Nullable Integer number,
      LayerTraining training,
      List<LayerSpec> later) {
    LayerShapes rules = new LayerShapes(spec, shape, numbered);
    TensorShape in = shape;
    shape =
        rules.output(
            next(later, LayerShapes::isElementwise)
                .filter(
                    next -> next instanceof LayerSpec.Lstm || next instanceof LayerSpec.GlobalPool)
                .isPresent());
    boolean normalized =
        next(later, LayerSpec.Pool.class::isInstance)
            .filter(LayerSpec.BatchNorm.class::isInstance)
            .isPresent();
    List<NamedParameter> parameters = new ArrayList<>();
    for (LayerShapes.Tensor tensor : rules.parameters(shape, normalized)) {
      parameters.add(
          new NamedParameter(
              name + "." + tensor.name(), tensor.shape(), parameterCount, tensor.role()));
      parameterCount += parameters.getLast().size();
    }
    return new NetworkLayer(
        name,
        spec,
        number,
        in,
        shape,
        List.copyOf(parameters),
        training,
        normalized,
        List.of(),
        List.of());
  }

  private void addResidual(LayerSpec.Residual block) {
    Integer number = nextNumber();
    int blockNumber = numbered;
    String name = name(block);
    TensorShape in = shape;
    new LayerShapes(block, in, blockNumber).require(!in.isSequence(), LayerFault.GETS_STEPS);
    List<NetworkLayer> body = branch(in, () -> addAll(block.layers()));
    TensorShape out = shape;
    List<NetworkLayer> shortcut = branch(in, () -> project(block, out));
    if (!shape.equals(out)) {
      body.forEach(DescriptionBuilder::refuseEvenFilter);
      throw LayerFault.SHORTCUT.at(blockNumber, block.keyword(), in.toString(), out.toString());
    }
    layers.add(
        new NetworkLayer(
            name, block, number, in, out, List.of(), LayerTraining.HE, false, body, shortcut));
  }

  /** An even filter may suit its stride, as 4x4 does that halves an even side. */
  private static void refuseEvenFilter(NetworkLayer layer) {
    TensorShape in = layer.input();
    TensorShape out = layer.output();
    if (layer.spec() instanceof LayerSpec.Conv conv
        && conv.size() % 2 == 0
        && (out.height() != (in.height() - 1) / conv.stride() + 1
            || out.width() != (in.width() - 1) / conv.stride() + 1)) {
      int number = Objects.requireNonNull(layer.number());
      throw LayerFault.EVEN_IN_BLOCK.at(
          number, conv.text(), conv.size() - 1, conv.size() + 1, in.toString(), out.toString());
    }
  }

  /** Adds the shortcut of He et al. (2016), with batch norm if the block has it. */
  private void project(LayerSpec.Residual block, TensorShape output) {
    if (shape.equals(output) || shape.isPicture() != output.isPicture()) {
      return;
    }
    // The limit keeps the product of many strides from overflowing.
    int stride =
        block.layers().stream()
            .mapToInt(DescriptionBuilder::stride)
            .reduce(1, (a, b) -> Math.min(1 << 16, a * b));
    LayerSpec projection =
        output.isPicture()
            ? new LayerSpec.Conv(output.channels(), 1, stride, 0)
            : new LayerSpec.Dense(output.channels());
    List<LayerSpec> norm =
        block.layers().stream().filter(LayerSpec.BatchNorm.class::isInstance).limit(1).toList();
    layers.add(placed(name(projection), projection, null, LayerTraining.XAVIER, norm));
    norm.forEach(spec -> layers.add(placed(name(spec), spec, null, LayerTraining.HE, List.of())));
  }

  private List<NetworkLayer> branch(TensorShape in, Runnable addLayers) {
    List<NetworkLayer> outer = layers;
    layers = new ArrayList<>();
    shape = in;
    addLayers.run();
    List<NetworkLayer> branch = List.copyOf(layers);
    layers = outer;
    return branch;
  }

  private static int stride(LayerSpec spec) {
    return spec instanceof LayerSpec.Conv convolution
        ? convolution.stride()
        : spec instanceof LayerSpec.Pool pool ? pool.stride() : 1;
  }

  /** Returns whether the next activation is one that large weights would saturate. */
  private static boolean saturates(List<LayerSpec> later) {
    return next(later, spec -> spec instanceof LayerSpec.Pool || spec instanceof LayerSpec.Dropout)
        .filter(spec ->
            spec instanceof LayerSpec.Activation
                && spec != LayerSpec.Activation.RELU
                && spec != LayerSpec.Activation.GELU)
        .isPresent();
  }

  private static Optional<LayerSpec> next(List<LayerSpec> later, Predicate<LayerSpec> skipped) {
    return later.stream().dropWhile(skipped).findFirst();
  }

  private @Nullable Integer nextNumber() {
    return editable ? ++numbered : null;
  }

  private String name(LayerSpec spec) {
    return spec.keyword() + countsByKeyword.merge(spec.keyword(), 1, Integer::sum);
  }
}
