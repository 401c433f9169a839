package io.trainyard.data.picture.ink;

import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.data.picture.ink.InkParts.Part;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/** Tells the parts of a drawing from frames, specks, and things that reach into the picture. */
final class PartChoice {
  /** A part at the border must be this many times larger than others to be the subject. */
  private static final double BORDER_HANDICAP = 4;

  /** A part belongs to the main one from these fractions of its size: anywhere, and nearby. */
  private static final double LARGE = 0.2;

  private static final double SMALL = 0.03;

  /** The distance that counts as near, as a fraction of the size of the main part. */
  private static final double NEARBY = 0.3;

  /** With a smaller share of all outlines, the drawing is a random piece of a busy picture. */
  private static final double MIN_SHARE = 0.3;

  private PartChoice() {}

  /** The parts that make up the drawing; none if the picture is too busy. */
  static List<Part> of(InkParts parts, PictureStyle.Ink style) {
    List<Part> candidates =
        parts.all().stream().filter(part -> style.framed() || !parts.isFrame(part)).toList();
    // Lines count by their length, so that a thumb does not outweigh a thin pen.
    ToIntFunction<Part> size = style.stroke() == null ? Part::area : Part::outline;
    List<Part> chosen =
        candidates.stream()
            .max(
                Comparator.comparingDouble(
                    part -> size.applyAsInt(part) / (part.atBorder() ? BORDER_HANDICAP : 1)))
            .map(main -> candidates.stream().filter(part -> belongs(part, main, size)).toList())
            .orElse(List.of());
    List<Part> inner = candidates.stream().filter(part -> !part.atBorder()).toList();
    return outline(chosen) >= MIN_SHARE * outline(inner) ? chosen : List.of();
  }

  private static boolean belongs(Part part, Part main, ToIntFunction<Part> size) {
    int gap = part.box().gap(main.box());
    if (part.atBorder() && !main.atBorder()) {
      return false;
    }
    return size.applyAsInt(part) >= LARGE * size.applyAsInt(main)
        || (gap <= NEARBY * main.box().span() && part.area() >= SMALL * main.area());
  }

  private static long outline(List<Part> parts) {
    return parts.stream().mapToLong(Part::outline).sum();
  }
}
