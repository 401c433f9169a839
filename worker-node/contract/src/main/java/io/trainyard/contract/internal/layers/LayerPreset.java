package io.trainyard.contract.internal.layers;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Networks that have a name. Runs store the name, so the layers of a preset must never change. */
public enum LayerPreset {
  /** LeCun et al., 1998, for digits of 28x28 pixels. */
  LENET_5(
      "conv 6 5x5, tanh, avgpool 2, conv 16 5x5 padding 0, tanh, avgpool 2, dense 120, tanh, dense 84, tanh"),

  /** He et al., 2016, with one block for each of the three widths. */
  RESNET_8(
      "conv 16, batchnorm, relu, "
          + block(16, "")
          + block(32, " stride 2")
          + block(64, " stride 2")
          + "globalavgpool"),

  /** After Page, 2019, and Jordan, 2024: a network that learns small photos in few epochs. */
  CONVNET_SMALL(convnet(24, 64, 64)),
  CONVNET_LARGE(convnet(32, 96, 128));

  private final String text;

  LayerPreset(String text) {
    this.text = text;
  }

  private static String block(int filters, String stride) {
    return "residual(conv "
        + filters
        + stride
        + ", batchnorm, relu, conv "
        + filters
        + ", batchnorm), relu, ";
  }

  /** Returns the layers of the presets {@code convnet}, with these filters in the three stages. */
  public static String convnet(int first, int second, int third) {
    return "whiten, relu, " + stage(first) + stage(second) + stage(third) + "globalmaxpool";
  }

  private static String stage(int filters) {
    return "conv "
        + filters
        + ", maxpool 2, batchnorm, relu, conv "
        + filters
        + ", batchnorm, relu, ";
  }

  /** Finds a preset by its name, in any case and with or without the hyphen. */
  public static Optional<LayerPreset> named(String name) {
    String wanted = name.toUpperCase(Locale.ROOT).replaceAll("[-_\\s\\h]", "");
    return Stream.of(values())
        .filter(preset -> preset.name().replace("_", "").equals(wanted))
        .findFirst();
  }

  /** Returns its name as a user types it, such as {@code lenet-5}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns its layers, as {@link LayerText#of} writes them. */
  public String text() {
    return text;
  }
}
