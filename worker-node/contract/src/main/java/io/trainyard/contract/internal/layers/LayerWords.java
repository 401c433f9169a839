package io.trainyard.contract.internal.layers;

import io.trainyard.contract.error.TrainyardException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the words between two separators, such as {@code conv 32 5x5 stride 2}. Further layers may
 * follow without a comma, as in {@code dense 128 relu}.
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

  /** The names that PyTorch and Keras have for the same layers and values, in their plain form. */
  private static final Map<String, String> ALIASES =
      Map.ofEntries(
          Map.entry("linear", "dense"),
          Map.entry("fc", "dense"),
          Map.entry("convolution", "conv"),
          Map.entry("maxpooling", "maxpool"),
          Map.entry("averagepool", "avgpool"),
          Map.entry("averagepooling", "avgpool"),
          Map.entry("globalmaxpooling", "globalmaxpool"),
          Map.entry("globalaveragepool", "globalavgpool"),
          Map.entry("globalaveragepooling", "globalavgpool"),
          Map.entry("batchnormalization", "batchnorm"),
          Map.entry("batchnorm1d", "batchnorm"),
          Map.entry("bn", "batchnorm"),
          Map.entry("kernel", "size"),
          Map.entry("kernelsize", "size"),
          Map.entry("poolsize", "size"),
          Map.entry("strides", "stride"),
          Map.entry("pad", "padding"));

  private static final List<String> KEYWORDS =
      EXAMPLES.stream().map(known -> known.split("[ (]", 2)[0]).toList();
  private static final Set<String> OUTPUTS = Set.of("softmax", "logsoftmax", "output");

  private static final int MAX_LENGTH = 1000;
  private static final Pattern WORD = Pattern.compile("[^\\s=(),]+");
  private static final Pattern SIZE = Pattern.compile("(\\d{1,9})(?:x\\1)?");
  private static final Pattern DECIMAL = Pattern.compile("\\d{1,9}|\\d?\\.\\d+");

  private final String text;
  private final Deque<String> words = new ArrayDeque<>();
  private int number;
  private String example = "";

  LayerWords(int number, String text) {
    this.number = number;
    this.text = text;
  }

  static TrainyardException unknown(int number, String text) {
    return LayerFault.UNKNOWN.at(
        number,
        text,
        String.join(", ", KEYWORDS),
        Stream.of(LayerPreset.values()).map(LayerPreset::key).collect(Collectors.joining(", ")));
  }

  List<LayerSpec> read() {
    if (text.length() > MAX_LENGTH) {
      throw unknown(number, text);
    }
    Optional<String> foreign = PastedText.foreignCharacter(text);
    if (foreign.isPresent()) {
      throw LayerFault.CHARACTER.at(number, text, foreign.get());
    }
    WORD.matcher(text.toLowerCase(Locale.ROOT)).results().forEach(word -> words.add(word.group()));
    List<LayerSpec> layers = new ArrayList<>();
    layers.add(layer(takeKeyword().orElseThrow(() -> unknown(number, text))));
    while (!words.isEmpty()) {
      // After Keras's "activation", "linear" is no dense layer.
      if (takes("activation") && takes("dense")) {
        continue;
      }
      String keyword = takeKeyword().orElseThrow(this::unreadable);
      number++;
      layers.add(layer(keyword));
    }
    return layers;
  }

  /** Takes the name of a layer, which may have several words, as in {@code batch norm}. */
  private Optional<String> takeKeyword() {
    for (int count = 1; count <= Math.min(3, words.size()); count++) {
      String keyword = plain(words.stream().limit(count).collect(Collectors.joining()));
      if (KEYWORDS.contains(keyword) || OUTPUTS.contains(keyword)) {
        IntStream.range(0, count).forEach(word -> words.remove());
        return Optional.of(keyword);
      }
    }
    return Optional.empty();
  }

  private static String plain(String word) {
    String plain = word.replaceAll("[-_]|2d$", "");
    return ALIASES.getOrDefault(plain, plain);
  }

  private LayerSpec layer(String keyword) {
    if (OUTPUTS.contains(keyword)) {
      throw LayerFault.OUTPUT.at(number, text);
    }
    example =
        keyword.equals("conv")
            ? "conv 32 5x5 stride 2 padding 0"
            : EXAMPLES.get(KEYWORDS.indexOf(keyword));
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
      case "batchnorm" -> new LayerSpec.BatchNorm();
      default -> LayerSpec.Activation.valueOf(keyword.toUpperCase(Locale.ROOT));
    };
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
    if (takes("same")) {
      if (size % 2 == 0) {
        throw LayerFault.EVEN_SAME.at(number, text, size - 1, size + 1);
      }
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
    boolean named = takes("size");
    Matcher size = SIZE.matcher(words.isEmpty() ? "" : words.element());
    if (!size.matches()) {
      if (named) {
        throw unreadable();
      }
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
    boolean isNext = !words.isEmpty() && word.equals(plain(words.element()));
    if (isNext) {
      words.remove();
    }
    return isNext;
  }

  private TrainyardException unreadable() {
    return LayerFault.UNREADABLE.at(number, text, example);
  }
}
