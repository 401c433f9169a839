package io.trainyard.contract.model;

/**
 * How a picture was converted to an item for a prediction.
 *
 * @param width width of the picture in pixels
 * @param height height of the picture in pixels
 * @param inverted whether light and dark were swapped
 * @param centred whether the drawing was cut out, scaled and centred, like MNIST's digits
 */
public record PictureUse(int width, int height, boolean inverted, boolean centred) {
  /** Size of the largest picture file that is the body of a request, which stays in memory. */
  public static final int MAX_FILE_BYTES = 10_000_000;

  /** Size of the largest picture file in a dataset or a form, which the master keeps on disk. */
  public static final int MAX_STORED_FILE_BYTES = 64 << 20;

  /**
   * Whether to swap light and dark; AUTO swaps them for models of digits like MNIST's if the edge
   * is light.
   */
  public enum Invert {
    AUTO,
    YES,
    NO
  }

  /**
   * How to fit a picture to the item size. INK cuts out the drawing, WHOLE scales the whole
   * picture, and AUTO uses INK for drawings if the model was trained on digits like MNIST's.
   */
  public enum Fit {
    AUTO,
    INK,
    WHOLE
  }
}
