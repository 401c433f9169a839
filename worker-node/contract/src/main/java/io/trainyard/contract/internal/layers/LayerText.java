package io.trainyard.contract.internal.layers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes a list of layers. Commas, semicolons or line breaks separate them, and the
 * layers of a residual block stand in brackets. The values of a layer may do so too, as in {@code
 * dense(128)}. A preset's name stands for its layers.
 */
public final class LayerText {
  public static final String KEY = "layers";

  /** This value leaves the layers to the hyperparameters {@code units} and {@code filters}. */
  public static final String AUTO = "auto";

  public static final int MAX_LAYERS = 200;

  /**
   * A layer with its values in brackets, the start of a residual block, the text between two
   * separators, or a single bracket. It ends where {@link LayerWords} would refuse its length.
   */
  private static final Pattern PIECE =
      Pattern.compile(
          "(?<block>residual\\s*+\\()|[^,;()\\s\\h][^,;()\\r\\n]{0,1000}?(?=residual\\s*+\\()"
              + "|[^,;()\\s\\h][^,;()\\r\\n]{0,1000}+(?:\\([^()]*+\\))?|[()]",
          Pattern.CASE_INSENSITIVE);

  private final Matcher pieces;
  private int count;

  private LayerText(String text) {
    this.pieces = PIECE.matcher(PastedText.plain(text));
  }

  /**
   * Reads a text in time proportional to its length.
   *
   * @throws TrainyardException with the reason of a {@link LayerFault}
   */
  public static List<LayerSpec> parse(String text) {
    List<LayerSpec> layers = new LayerText(text).sequence(0);
    if (layers.isEmpty()) {
      throw LayerWords.unknown(1, PastedText.plain(text).strip());
    }
    return layers;
  }

  /** Writes all layers, also if a preset has them. */
  public static String of(List<LayerSpec> layers) {
    return layers.stream().map(LayerSpec::text).collect(Collectors.joining(", "));
  }

  /** Returns the one text in which these layers are stored: a preset's name if there is one. */
  public static String canonical(List<LayerSpec> layers) {
    String text = of(layers);
    return Stream.of(LayerPreset.values())
        .filter(preset -> preset.text().equals(text))
        .map(LayerPreset::key)
        .findFirst()
        .orElse(text);
  }

  /** Reads up to the end of the text, or to that of the residual block with this number. */
  private List<LayerSpec> sequence(int block) {
    List<LayerSpec> layers = new ArrayList<>();
    while (pieces.find()) {
      String piece = pieces.group().strip();
      if (piece.equals(")") && block > 0 && !layers.isEmpty()) {
        return layers;
      } else if (pieces.group("block") != null) {
        layers.add(residual(block));
      } else if (piece.equals("(") || piece.equals(")")) {
        throw LayerFault.BLOCK.at(block > 0 ? block : Math.max(1, count), piece);
      } else {
        layers.addAll(counted(piece, block));
      }
    }
    if (block > 0) {
      throw LayerFault.BLOCK.at(block, "residual");
    }
    return layers;
  }

  private LayerSpec residual(int outerBlock) {
    int number = countOne("residual");
    if (outerBlock > 0) {
      throw LayerFault.BLOCK.at(number, "residual");
    }
    return new LayerSpec.Residual(sequence(number));
  }

  private List<LayerSpec> counted(String piece, int block) {
    Optional<LayerPreset> preset = LayerPreset.named(piece);
    if (preset.isEmpty()) {
      List<LayerSpec> layers = new LayerWords(count + 1, piece).read();
      layers.forEach(layer -> countOne(layer.text()));
      return layers;
    }
    if (block > 0) {
      throw LayerFault.BLOCK.at(block, "residual");
    }
    LayerText inner = new LayerText(preset.get().text());
    inner.count = count;
    List<LayerSpec> layers = inner.sequence(0);
    count = inner.count;
    return layers;
  }

  private int countOne(String layer) {
    if (++count > MAX_LAYERS) {
      throw LayerFault.TOO_MANY.at(count, layer, MAX_LAYERS);
    }
    return count;
  }
}
