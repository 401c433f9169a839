package io.trainyard.data.picture;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.data.item.ItemShape;

/** Where a picture lies in an item that it is scaled to fit, and centred in. */
public final class PaddedPicture {
  private PaddedPicture() {}

  /** Returns the part of the item that is not padding, in fractions of its width and height. */
  public static BoundingBox placeOf(int pictureWidth, int pictureHeight, ItemShape item) {
    int rows = item.length(0);
    int columns = item.length(1);
    PictureSize scaled =
        scaledSize(new PictureSize(pictureHeight, pictureWidth), new PictureSize(rows, columns));
    int left = (columns - scaled.columns()) / 2;
    int top = (rows - scaled.rows()) / 2;
    return new BoundingBox(left, top, left + scaled.columns(), top + scaled.rows())
        .mapped(new BoundingBox(0, 0, columns, rows), BoundingBox.WHOLE);
  }

  /** Returns the largest size with the picture's proportions that fits into the item. */
  public static PictureSize scaledSize(PictureSize picture, PictureSize item) {
    double scale =
        Math.min(
            (double) item.rows() / picture.rows(), (double) item.columns() / picture.columns());
    return new PictureSize(
        Math.max(1, Math.min(item.rows(), (int) Math.round(picture.rows() * scale))),
        Math.max(1, Math.min(item.columns(), (int) Math.round(picture.columns() * scale))));
  }
}
