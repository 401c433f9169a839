package io.trainyard.data.picture.ink;

import static io.trainyard.data.picture.file.ChannelPixels.WHITE;

import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.ink.InkParts.Part;
import java.util.List;
import java.util.Optional;

/**
 * Finds ink by how it differs from the paper around it, however bright that paper is.
 *
 * @param light whether to look for ink that is lighter than its paper
 */
record PaperRemoval(ChannelPixels picture, boolean light, PictureStyle.Ink style) {
  /** Half the width of the widest line, as a share of the picture's longer side. */
  private static final double LINE_RADIUS = 0.15;

  private static final float MIN_CONTRAST = 16;

  /** Lines across the picture below this fraction of the contrast are the ruling of the paper. */
  private static final float RULING = 0.5f;

  /** Paper whose grain has a larger share of the contrast is not plain. */
  private static final float MAX_GRAIN = 0.33f;

  /** Darker places are not brightened further, because they are mostly noise. */
  private static final float DEEPEST_SHADE = 0.4f;

  private static final float VISIBLE_SHADE = 16;

  /** A pixel is not paper if it has at least this fraction of the contrast. */
  private static final float VISIBLE = 0.08f;

  private static final double MAX_BUSY_SHARE = 0.2;

  /** Returns whether a search for lines would take a part of this ink for paper. */
  static boolean hasAreas(ChannelPixels ink) {
    ChannelPixels wide = Planes.opened(ink, lineRadius(ink), /* continued= */ false);
    return wide.brightest() >= InkShape.THRESHOLD * WHITE;
  }

  private static int lineRadius(ChannelPixels plane) {
    return (int) Math.ceil(LINE_RADIUS * Math.max(plane.width(), plane.height()));
  }

  Optional<FoundInk> find() {
    Optional<FoundInk> found = find(/* continued= */ true, 0);
    if (style.stroke() == null || found.filter(ink -> !ink.crossesPicture()).isPresent()) {
      return found;
    }
    // In a picture that is cropped to the drawing, lines along the border are not a frame.
    return found
        .flatMap(crossing -> find(/* continued= */ true, RULING))
        .filter(ink -> !ink.crossesPicture())
        .or(() -> find(/* continued= */ false, 0));
  }

  private Optional<FoundInk> find(boolean continued, float faintest) {
    ChannelPixels shown = light ? picture : picture.inverted();
    int side = Math.max(shown.width(), shown.height());
    int radius = style.stroke() == null ? side : lineRadius(shown);
    ChannelPixels paper = Planes.opened(shown, radius, continued);
    float darkest = Planes.quantile(paper, 0, WHITE, 0);
    boolean shaded = paper.brightest() - darkest > VISIBLE_SHADE;
    ChannelPixels ink = difference(shown, paper, darkest);
    // A drawing has more pixels than this, and a speck that is stronger than it has fewer.
    float peak = Planes.quantile(ink, 0, WHITE, 1 - side / 4.0 / ink.values().length);
    peak = peak < MIN_CONTRAST ? ink.brightest() : peak;
    float grain = 1.5f * Planes.quantile(ink, 0, peak / 2, 0.5);
    float floor = Math.max(grain, faintest * peak);
    if (peak - grain < MIN_CONTRAST || grain > MAX_GRAIN * peak) {
      return Optional.empty();
    }
    return drawing(stretch(ink, floor, peak), peak - grain, shaded || faintest > 0);
  }

  /** Shade dims dark ink and its paper by the same factor. */
  private ChannelPixels difference(ChannelPixels shown, ChannelPixels paper, float darkest) {
    float best = Math.max(1, WHITE - darkest);
    return Planes.like(
        shown,
        i -> {
          float shade = light ? 1 : Math.max(DEEPEST_SHADE, (WHITE - paper.values()[i]) / best);
          return Math.min(WHITE, (shown.values()[i] - paper.values()[i]) / shade);
        });
  }

  private Optional<FoundInk> drawing(ChannelPixels all, float contrast, boolean shaded) {
    InkParts parts = new InkParts(all);
    List<Part> chosen = parts.ofDrawing(style);
    if (chosen.isEmpty()) {
      return Optional.empty();
    }
    ChannelPixels ink = parts.only(chosen);
    // A table may be busy, as long as the sheet on it is plain.
    Box near = Box.around(ink, InkShape.THRESHOLD * WHITE).withMargin(all.width(), all.height());
    if (isBusy(all, ink) && isBusy(near.cut(all), near.cut(ink))) {
      return Optional.empty();
    }
    double share = style.stroke() == null ? 0.99 : 0.75;
    float full = Planes.quantile(ink, InkShape.THRESHOLD * WHITE, WHITE, share);
    stretch(ink, 0, full);
    boolean cleaned = shaded || chosen.size() < parts.all().size();
    return Optional.of(
        new FoundInk(ink, InkShape.of(ink), light, contrast * full / WHITE, cleaned));
  }

  /** Whether much of the picture is neither paper nor drawing, as in the photo of a scene. */
  private boolean isBusy(ChannelPixels all, ChannelPixels kept) {
    // Objects have pale parts, but lines have none.
    float drawn = (style.stroke() == null ? VISIBLE : 2 * InkShape.THRESHOLD) * WHITE;
    int other = 0;
    for (int i = 0; i < all.values().length; i++) {
      other += all.values()[i] >= VISIBLE * WHITE && kept.values()[i] < drawn ? 1 : 0;
    }
    return other > MAX_BUSY_SHARE * all.values().length;
  }

  /** Changes the plane itself, because a large picture leaves no room for another copy. */
  private static ChannelPixels stretch(ChannelPixels plane, float black, float white) {
    float[] values = plane.values();
    for (int i = 0; i < values.length; i++) {
      values[i] = Math.max(0, Math.min(1, (values[i] - black) / (white - black))) * WHITE;
    }
    return plane;
  }
}
