package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How a picture was converted to an item for a prediction.
 *
 * @param width width of the picture in pixels
 * @param height height of the picture in pixels
 * @param inverted whether light and dark were swapped
 * @param centred whether the drawing was cut out, and scaled and placed like the training pictures
 * @param cleaned true if shade, a frame or specks were removed, otherwise null
 * @param thickened true if thin lines were widened, otherwise null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PictureUse(
    int width,
    int height,
    boolean inverted,
    boolean centred,
    @Nullable Boolean cleaned,
    @Nullable Boolean thickened) {
  /** Size of the largest picture file that is the body of a request, which stays in memory. */
  public static final int MAX_FILE_BYTES = 10_000_000;

  /** Size of the largest picture file in a dataset or a form, which the master keeps on disk. */
  public static final int MAX_STORED_FILE_BYTES = 64 << 20;

  public PictureUse with(boolean wasCleaned, boolean wasThickened) {
    return new PictureUse(
        width, height, inverted, centred, wasCleaned ? true : null, wasThickened ? true : null);
  }

  /**
   * Whether to swap light and dark; AUTO makes ink as light or dark as in the training pictures.
   */
  public enum Invert {
    AUTO,
    YES,
    NO
  }

  /**
   * How to fit a picture to the item size. INK cuts out the drawing, WHOLE scales the whole
   * picture, and AUTO uses INK if the training pictures have a plain background and this one
   * differs from them.
   */
  public enum Fit {
    AUTO,
    INK,
    WHOLE
  }
}
