package io.trainyard.engine.network;

import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.internal.layers.LayerWords;
import io.trainyard.engine.network.NamedParameter.Role;
import java.util.List;

/**
 * The rules for the output's shape and the parameters of each kind of layer but residual blocks.
 */
final class LayerShapes {
  private static final int LSTM_GATES = 4;

  /** Whitening makes eight filters of each channel. */
  private static final int MAX_WHITENED_CHANNELS = LayerWords.MAX_FILTERS / 8;

  private final LayerSpec spec;
  private final TensorShape input;
  private final int number;

  /** A parameter before it has a place. */
  record Tensor(String name, NamedParameter.Role role, List<Integer> shape) {}

  /** The number names the layer in a refusal. */
  LayerShapes(LayerSpec spec, TensorShape input, int number) {
    this.spec = spec;
    this.input = input;
    this.number = number;
  }

  /**
   * Returns the shape of the output, or throws the {@link LayerFault}.
   *
   * @param keepsSteps whether the next layer needs all time steps
   */
  TensorShape output(boolean keepsSteps) {
    if (spec instanceof LayerSpec.Dense dense) {
      require(!input.isSequence(), LayerFault.GETS_STEPS);
      return TensorShape.of(dense.units());
    } else if (spec instanceof LayerSpec.Conv convolution) {
      return input.isSequence()
          ? TensorShape.of(
              convolution.filters(),
              (input.steps() - convolution.size()) / convolution.stride() + 1)
          : windows(
              convolution.filters(),
              convolution.size(),
              convolution.stride(),
              convolution.padding());
    } else if (spec instanceof LayerSpec.Whiten whiten) {
      require(number == 1, LayerFault.MUST_BE_FIRST);
      require(input.channels() <= MAX_WHITENED_CHANNELS, LayerFault.NEEDS_PICTURE);
      int size = LayerSpec.Whiten.SIZE;
      return windows(2 * size * size * input.channels(), size, whiten.stride(), 0);
    } else if (spec instanceof LayerSpec.Pool pool) {
      return windows(input.channels(), pool.size(), pool.stride(), 0);
    } else if (spec instanceof LayerSpec.GlobalPool pool) {
      require(!input.isVector(), LayerFault.NEEDS_PICTURE);
      require(pool.max() || input.isPicture(), LayerFault.NEEDS_PICTURE);
      return TensorShape.of(input.channels());
    } else if (spec instanceof LayerSpec.Lstm lstm) {
      require(input.isSequence(), LayerFault.NEEDS_STEPS);
      return keepsSteps
          ? TensorShape.of(lstm.units(), input.steps())
          : TensorShape.of(lstm.units());
    } else if (spec instanceof LayerSpec.Repeat repeat) {
      return TensorShape.of(input.channels() * repeat.copies());
    }
    require(isElementwise(spec) || !input.isSequence(), LayerFault.GETS_STEPS);
    return spec instanceof LayerSpec.Flatten ? TensorShape.of(inputSize()) : input;
  }

  static boolean isElementwise(LayerSpec layer) {
    return layer instanceof LayerSpec.Activation || layer instanceof LayerSpec.Dropout;
  }

  private TensorShape windows(int channels, int size, int stride, int padding) {
    require(input.isPicture(), LayerFault.NEEDS_PICTURE);
    require(
        Math.min(input.height(), input.width()) + 2 * padding >= size, LayerFault.INPUT_TOO_SMALL);
    return TensorShape.of(
        channels,
        (input.height() + 2 * padding - size) / stride + 1,
        (input.width() + 2 * padding - size) / stride + 1);
  }

  /**
   * Returns the parameters in DL4J's order.
   *
   * @param normalized whether batch norm follows, which would subtract a convolution's bias again
   */
  List<Tensor> parameters(TensorShape output, boolean normalized) {
    int in = input.channels();
    int out = output.channels();
    return switch (spec) {
      case LayerSpec.Dense _ -> List.of(weight("weight", out, inputSize()), bias("bias", out));
      case LayerSpec.Conv convolution when input.isSequence() ->
          List.of(bias("bias", out), weight("weight", convolution.size(), in, out));
      case LayerSpec.Conv convolution -> {
        Tensor weight = weight("weight", out, in, convolution.size(), convolution.size());
        yield normalized ? List.of(weight) : List.of(bias("bias", out), weight);
      }
      case LayerSpec.Whiten _ ->
          List.of(
              new Tensor("bias", Role.FROZEN, List.of(out)),
              new Tensor(
                  "weight",
                  Role.FROZEN,
                  List.of(out, in, LayerSpec.Whiten.SIZE, LayerSpec.Whiten.SIZE)));
      case LayerSpec.BatchNorm _ ->
          List.of(
              bias("gamma", out),
              bias("beta", out),
              new Tensor("mean", Role.STATISTIC, List.of(out)),
              new Tensor("log10Deviation", Role.STATISTIC, List.of(out)));
      case LayerSpec.Lstm _ ->
          List.of(
              weight("weight", LSTM_GATES * out, in),
              weight("recurrentWeight", LSTM_GATES * out, out),
              bias("bias", LSTM_GATES * out));
      default ->
          spec instanceof LayerSpec.Scale
              ? List.of(weight("weight", out), bias("bias", out))
              : List.of();
    };
  }

  /** A larger input is refused for its parameters or its memory. */
  private int inputSize() {
    return (int) Math.min(Integer.MAX_VALUE, input.size());
  }

  private static Tensor weight(String name, Integer... shape) {
    return new Tensor(name, Role.WEIGHT, List.of(shape));
  }

  private static Tensor bias(String name, int size) {
    return new Tensor(name, Role.BIAS, List.of(size));
  }

  void require(boolean fits, LayerFault fault) {
    if (!fits) {
      throw fault.at(number, spec.text(), input.toString());
    }
  }
}
