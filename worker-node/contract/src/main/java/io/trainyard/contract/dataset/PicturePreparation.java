package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.Preparation.FolderUse;
import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.detection.BoxLabel;
import org.jspecify.annotations.Nullable;

/**
 * How a picture is brought to the size of an item.
 *
 * @param white the value that is white in pictures with 16 bits, such as 4095 for a camera with 12
 *     bits; null for 65535
 * @param numberLabel null unless the label is a number
 * @param tagLabel null unless the label is tags
 * @param table null unless the pictures were the rows of a table
 * @param style null unless the pictures show drawings or objects on a plain background, and in
 *     older datasets
 * @param boxLabel null unless the label is boxes
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PicturePreparation(
    Fit fit,
    @Nullable Integer white,
    @Nullable NumberLabel numberLabel,
    @Nullable TagLabel tagLabel,
    @Nullable PictureColumns table,
    @Nullable PictureStyle style,
    @Nullable BoxLabel boxLabel)
    implements Preparation {
  public PicturePreparation {
    if (white != null && white < 1) {
      throw new IllegalArgumentException("white must be positive, not " + white);
    }
  }

  /** Creates a preparation for files of pictures with classes. */
  public static PicturePreparation of(Fit fit) {
    return new PicturePreparation(fit, null, null, null, null, null, null);
  }

  /** Returns a copy for pictures that came from these columns. */
  public PicturePreparation from(@Nullable PictureColumns columns) {
    return new PicturePreparation(fit, white, numberLabel, tagLabel, columns, style, boxLabel);
  }

  public PicturePreparation with(PictureStyle measured) {
    return new PicturePreparation(fit, white, numberLabel, tagLabel, table, measured, boxLabel);
  }

  /** How a picture of another size or shape is fitted. */
  public enum Fit {
    /**
     * Scales width and height independently, so that the picture fills the item, and ignores the
     * orientation that a camera noted. Only datasets without a stored preparation were made so.
     */
    STRETCH,
    /**
     * Turns the picture upright and scales it to the largest size that fits, keeping its
     * proportions. It is centred; the rest gets the median colour of its border.
     */
    PAD,
    /**
     * Treats pictures as handwritten digits in the style of MNIST: light strokes on a dark
     * background, cut out, scaled and centred.
     */
    DRAWING
  }

  @Override
  public FolderUse folderUse() {
    return FolderUse.ITEM_FILES;
  }

  @Override
  public Preparation withNumberLabel(NumberLabel scale) {
    return new PicturePreparation(fit, white, scale, tagLabel, table, style, boxLabel);
  }

  @Override
  public boolean takesPicturesInTables() {
    return true;
  }

  @Override
  public boolean hasPicturesOfTable() {
    return table != null;
  }
}
