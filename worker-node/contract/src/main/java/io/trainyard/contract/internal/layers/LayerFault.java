package io.trainyard.contract.internal.layers;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * What is wrong with a list of layers. The first value of each reason is the number of the layer,
 * and the second its text; further values are in brackets. Layers count from 1 in the order of
 * writing, so a residual block comes before its own layers.
 */
public enum LayerFault {
  /** There is no such layer (the known ones, the presets). */
  UNKNOWN,
  /** Its values cannot be read (an example). */
  UNREADABLE,
  /** It has a character that is no part of any layer, and may be hard to see (its code point). */
  CHARACTER,
  /**
   * It asks for the padding {@code same} with a filter of even size (the two nearest odd sizes).
   */
  EVEN_SAME,
  /**
   * Its filter of even size makes a residual block smaller than its shortcut (the two nearest odd
   * sizes, the two shapes).
   */
  EVEN_IN_BLOCK,
  /** One of its values is not allowed (the value, the least, the most). */
  OUT_OF_RANGE,
  /** A residual block is empty, lies in another or lacks a bracket. */
  BLOCK,
  /** It belongs to the output layer, which users do not write. */
  OUTPUT,
  /** There are too many layers (the most). */
  TOO_MANY,
  /** It needs a picture (the shape that it gets). */
  NEEDS_PICTURE,
  /** It needs time steps (the shape that it gets). */
  NEEDS_STEPS,
  /** It cannot take time steps. */
  GETS_STEPS,
  /** Its window is larger than its input (the shape that it gets). */
  INPUT_TOO_SMALL,
  /** It must be the first layer. */
  MUST_BE_FIRST,
  /** It normalizes a vector over the items of a batch, which has only one. */
  NEEDS_BATCH,
  /** No shortcut turns the input of a residual block into its output (the two shapes). */
  SHORTCUT,
  /**
   * The output layer of a detector gets another grid than its input (the shape, the rows, the
   * columns).
   */
  NEEDS_TOKEN_GRID,
  /** The parameters up to this layer are too many (their number, the most). */
  TOO_MANY_PARAMETERS,
  /** Training the layers up to this one needs too much memory (megabytes, the most). */
  TOO_MUCH_MEMORY;

  private static final String PREFIX = "LAYER_";

  /** Returns the number of the layer that a reason is about; empty for another kind of reason. */
  public static OptionalInt layerOf(CodedReason reason) {
    return reason.code().startsWith(PREFIX)
            && !reason.values().isEmpty()
            && reason.values().get(0) instanceof Number number
        ? OptionalInt.of(number.intValue())
        : OptionalInt.empty();
  }

  public String code() {
    return PREFIX + name();
  }

  /** Returns INVALID_HYPERPARAMETER for the field {@link LayerText#KEY}. */
  public TrainyardException at(int number, String layer, Object... values) {
    List<Object> all =
        Stream.concat(Stream.of(number, Words.printable(layer)), Stream.of(values)).toList();
    return TrainyardException.ofField(
        ErrorCode.INVALID_HYPERPARAMETER, LayerText.KEY, new CodedReason(code(), all));
  }
}
