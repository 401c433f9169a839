package io.trainyard.engine.picture.export;

import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.dataset.picture.PictureStyle.Measure;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.export.Templates;
import java.util.stream.Stream;

/**
 * Converts the style of the training pictures to pixels and grey levels for the example programs.
 */
final class StyleValues {
  private static final int WHITE = 255;

  /**
 * The programs look for ink in a copy with this side length, because their filters are slow.
 */
  private static final int SIDE_FOR_LINES = 256;

  private static final int SIDE_FOR_OBJECTS = 112;

  private StyleValues() {}

  static Templates of(PictureStyle style, ItemShape shape) {
    int rows = shape.length(0);
    int columns = shape.length(1);
    PictureStyle.Place place = style.place();
    PictureStyle.Ink ink = style.ink();
    Measure stroke = ink.stroke();
    Stream<Measure> imposed = Stream.of(place.size(), place.x(), place.y(), ink.contrast());
    return Templates.beside(PictureExport.class)
        .with("cuts", imposed.noneMatch(Measure::meaningful))
        .with("lightInk", ink.light())
        .with("paper", style.paper().colour().get(0))
        .with("contrast", Math.round(ink.contrast().typical() * (ink.light() ? WHITE : -WHITE)))
        .withOptional("stroke", stroke == null ? null : pixels(stroke, Math.min(rows, columns)))
        .with("workingSide", stroke == null ? SIDE_FOR_OBJECTS : SIDE_FOR_LINES)
        .with("inkRows", pixels(place.size(), rows))
        .with("inkColumns", pixels(place.size(), columns))
        .with("byMass", place.byMass())
        .with("centreX", pixels(place.x(), columns))
        .with("centreY", pixels(place.y(), rows));
  }

  private static double pixels(Measure measure, int side) {
    return Math.round(measure.typical() * side * 100) / 100.0;
  }
}
