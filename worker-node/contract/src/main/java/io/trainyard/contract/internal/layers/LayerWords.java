package io.trainyard.contract.internal.layers;

import io.trainyard.contract.error.TrainyardException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the words of one layer, such as {@code conv 32 5x5 stride 2}. Batch norm and an activation
 * may follow without a comma, as in {@code dense 128 relu}.
 */
public final class LayerWords {
  public static final int MAX_UNITS = 4096;
  public static final int MAX_FILTERS = 512;

  /** The largest filter, pooling window and stride. */
  public static final int MAX_SIZE = 11;

  public static final double MAX_DROPOUT = 0.9;

  /** One example of each layer that users can write, in the order in which they see them. */
  public static final List<String> EXAMPLES =
      List.of(
          "dense 128",
          "conv 32",
          "maxpool 2",
          "avgpool 2",
          "globalmaxpool",
          "globalavgpool",
          "batchnorm",
          "dropout 0.2",
          "relu",
          "gelu",
          "tanh",
          "sigmoid",
          "selu",
          "residual(conv 32, relu, conv 32)",
          "lstm 128",
          "whiten",
          "flatten");

  /** The names that PyTorch and Keras have for the same layers, without a final "2d". */
  private static final Map<String, String> ALIASES =
      Map.of(
          "linear",
          "dense",
          "maxpooling",
          "maxpool",
          "averagepooling",
          "avgpool",
          "globalmaxpooling",
          "globalmaxpool",
          "globalaveragepooling",
          "globalavgpool",
          "batchnormalization",
          "batchnorm",
          "batchnorm1d",
          "batchnorm",
          "bn",
          "batchnorm");

  private static final int MAX_LENGTH = 200;
  private static final Pattern SIZE = Pattern.compile("(\\d{1,9})(?:[x×]\\1)?");
  private static final Pattern DECIMAL = Pattern.compile("\\d{1,9}|\\d?\\.\\d{1,9}");

  private final int number;
  private final String text;
  private final Deque<String> words = new ArrayDeque<>();
  private String example = "";

  LayerWords(int number, String text) {
    this.number = number;
    this.text = text;
  }

  static TrainyardException unknown(int number, String text) {
    return LayerFault.UNKNOWN.at(
        number,
        text,
        EXAMPLES.stream().map(known -> known.split("[ (]", 2)[0]).collect(Collectors.joining(", ")),
        Stream.of(LayerPreset.values()).map(LayerPreset::key).collect(Collectors.joining(", ")));
  }

  List<LayerSpec> read() {
    if (text.length() > MAX_LENGTH) {
      throw unknown(number, text);
    }
    words.addAll(List.of(text.toLowerCase(Locale.ROOT).split("[\\s\\h=]+", -1)));
    List<LayerSpec> layers = new ArrayList<>(List.of(layer(words.remove())));
    while (!words.isEmpty()) {
      layers.add(withoutValues(keyword(words.remove())).orElseThrow(this::unreadable));
    }
    return layers;
  }

  private static String keyword(String word) {
    String plain = word.endsWith("2d") ? word.substring(0, word.length() - 2) : word;
    return ALIASES.getOrDefault(plain, plain);
  }

  private LayerSpec layer(String word) {
    String keyword = keyword(word);
    example =
        keyword.equals("conv")
            ? "conv 32 5x5 stride 2 padding 0"
            : EXAMPLES.stream()
                .filter(known -> known.startsWith(keyword))
                .findFirst()
                .orElse(keyword);
    return switch (keyword) {
      case "dense" -> new LayerSpec.Dense(whole(1, MAX_UNITS));
      case "lstm" -> new LayerSpec.Lstm(whole(1, MAX_UNITS));
      case "conv" -> convolution();
      case "maxpool", "avgpool" -> pooling(keyword.equals("maxpool"));
      case "globalmaxpool", "globalavgpool" ->
          new LayerSpec.GlobalPool(keyword.equals("globalmaxpool"));
      case "dropout" -> dropout();
      case "whiten" -> new LayerSpec.Whiten(takes("stride") ? whole(1, LayerSpec.Whiten.SIZE) : 1);
      case "flatten" -> new LayerSpec.Flatten();
      case "residual" -> throw LayerFault.BLOCK.at(number, text);
      default -> withoutValues(keyword).orElseThrow(() -> unknown(number, text));
    };
  }

  private static Optional<LayerSpec> withoutValues(String keyword) {
    return Stream.<LayerSpec>concat(
            Stream.of(new LayerSpec.BatchNorm()), Stream.of(LayerSpec.Activation.values()))
        .filter(layer -> layer.keyword().equals(keyword))
        .findFirst();
  }

  private LayerSpec convolution() {
    int filters = whole(1, MAX_FILTERS);
    int size = size(LayerSpec.Conv.DEFAULT_SIZE);
    int stride = takes("stride") ? whole(1, MAX_SIZE) : 0;
    int padding = takes("padding") ? padding(size) : LayerSpec.Conv.defaultPadding(size);
    if (stride == 0) {
      stride = takes("stride") ? whole(1, MAX_SIZE) : 1;
    }
    return new LayerSpec.Conv(filters, size, stride, padding);
  }

  private int padding(int size) {
    if (size % 2 == 1 && takes("same")) {
      return LayerSpec.Conv.defaultPadding(size);
    }
    return takes("valid") ? 0 : whole(0, size - 1);
  }

  private LayerSpec pooling(boolean max) {
    int size = size(LayerSpec.Pool.DEFAULT_SIZE);
    return new LayerSpec.Pool(max, size, takes("stride") ? whole(1, MAX_SIZE) : size);
  }

  private LayerSpec dropout() {
    if (words.isEmpty() || !DECIMAL.matcher(words.element()).matches()) {
      throw unreadable();
    }
    double rate = Double.parseDouble(words.remove());
    if (rate > MAX_DROPOUT) {
      throw LayerFault.OUT_OF_RANGE.at(number, text, rate, 0, MAX_DROPOUT);
    }
    return new LayerSpec.Dropout(rate);
  }

  private int size(int usual) {
    Matcher size = SIZE.matcher(words.isEmpty() ? "" : words.element());
    if (!size.matches()) {
      return usual;
    }
    words.remove();
    return inRange(Integer.parseInt(size.group(1)), 1, MAX_SIZE);
  }

  private int whole(int min, int max) {
    if (words.isEmpty() || !words.element().matches("\\d{1,9}")) {
      throw unreadable();
    }
    return inRange(Integer.parseInt(words.remove()), min, max);
  }

  private int inRange(int value, int min, int max) {
    if (value < min || value > max) {
      throw LayerFault.OUT_OF_RANGE.at(number, text, value, min, max);
    }
    return value;
  }

  private boolean takes(String word) {
    return word.equals(words.peek()) && words.remove(word);
  }

  private TrainyardException unreadable() {
    return LayerFault.UNREADABLE.at(number, text, example);
  }
}
