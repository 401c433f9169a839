package io.trainyard.data.picture.ink;

import io.trainyard.data.picture.file.ChannelPixels;

/**
 * The drawing or object of a picture.
 *
 * @param ink white on black with full contrast, in the proportions of the picture
 * @param light whether it is lighter than its paper
 * @param contrast to the paper, from 0 to 255
 * @param cleaned whether shade, a frame or specks were removed
 */
record FoundInk(ChannelPixels ink, InkShape shape, boolean light, float contrast, boolean cleaned) {
  private static final double ACROSS = 0.7;

  /** Whether it reaches from the border, or from a line along that, over most of the picture. */
  boolean crossesPicture() {
    Box box = shape.box();
    int margin =
        Math.min(
            Math.min(box.left(), ink.width() - box.right()),
            Math.min(box.top(), ink.height() - box.bottom()));
    return margin <= 1.5 * shape.stroke()
        && (box.width() >= ACROSS * ink.width() || box.height() >= ACROSS * ink.height());
  }
}
