package io.trainyard.data.picture.ink;

import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.data.picture.file.ChannelPixels;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * The connected parts of white ink on black. They are found on a grid of cells, which bridges the
 * small gaps in a line of chalk or pencil. Immutable.
 */
final class InkParts {
  private static final int CELLS_PER_SIDE = 128;

  /** How far the line of a frame may be from the side of its box, as a share of the other side. */
  private static final double FRAME_BAND = 0.06;

  private static final double MIN_FRAMED_SHARE = 0.15;
  private static final int UNVISITED = -1;

  private final ChannelPixels ink;
  private final int cell;
  private final int columns;
  private final int rows;
  private final int[] partOfCell;
  private final List<Part> parts = new ArrayList<>();

  /** A part at the border must be this many times larger than others to be the subject. */
  private static final double BORDER_HANDICAP = 4;

  /** A part belongs to the main one from these fractions of its size: anywhere, and nearby. */
  private static final double LARGE = 0.2;

  private static final double SMALL = 0.03;

  /** The distance that counts as near, as a fraction of the size of the main part. */
  private static final double NEARBY = 0.3;

  /** With a smaller share of all outlines, the drawing is a random piece of a busy picture. */
  private static final double MIN_DRAWING_SHARE = 0.3;

  /**
   * A connected part.
   *
   * @param id from 1
   * @param box in cells
   * @param area in pixels
   * @param outline in pixels
   */
  record Part(int id, Box box, int area, int outline, boolean atBorder) {}

  InkParts(ChannelPixels ink) {
    this.ink = ink;
    this.cell = Math.max(1, Math.max(ink.width(), ink.height()) / CELLS_PER_SIDE);
    this.columns = (ink.width() + cell - 1) / cell;
    this.rows = (ink.height() + cell - 1) / cell;
    this.partOfCell = new int[columns * rows];
    int[] areas = new int[partOfCell.length];
    int[] outlines = new int[partOfCell.length];
    count(areas, outlines);
    Arrays.setAll(partOfCell, i -> areas[i] > 0 ? UNVISITED : 0);
    for (int start = 0; start < partOfCell.length; start++) {
      if (partOfCell[start] == UNVISITED) {
        parts.add(grow(start, areas, outlines));
      }
    }
  }

  private void count(int[] areas, int[] outlines) {
    for (int y = 0; y < ink.height(); y++) {
      for (int x = 0; x < ink.width(); x++) {
        if (gap(x, y) == 0) {
          int at = y / cell * columns + x / cell;
          areas[at]++;
          outlines[at] += gap(x - 1, y) + gap(x + 1, y) + gap(x, y - 1) + gap(x, y + 1);
        }
      }
    }
  }

  private int gap(int x, int y) {
    return Planes.nearest(ink, x, y) < InkShape.THRESHOLD * ChannelPixels.WHITE ? 1 : 0;
  }

  private Part grow(int start, int[] areas, int[] outlines) {
    int id = parts.size() + 1;
    Box box = Box.NONE;
    int area = 0;
    int outline = 0;
    Deque<Integer> open = new ArrayDeque<>(List.of(start));
    partOfCell[start] = id;
    while (!open.isEmpty()) {
      int at = open.pop();
      box = box.union(new Box(at % columns, at / columns, at % columns + 1, at / columns + 1));
      area += areas[at];
      outline += outlines[at];
      for (int n = 0; n < 9; n++) {
        int x = at % columns + n % 3 - 1;
        int y = at / columns + n / 3 - 1;
        if (idAt(x, y) == UNVISITED) {
          partOfCell[y * columns + x] = id;
          open.push(y * columns + x);
        }
      }
    }
    return new Part(id, box, area, outline, box.touchesBorder(columns, rows));
  }

  private int idAt(int x, int y) {
    return x < 0 || y < 0 || x >= columns || y >= rows ? 0 : partOfCell[y * columns + x];
  }

  List<Part> all() {
    return List.copyOf(parts);
  }

  /** Whether a part runs along all four sides of its box, and around something of some size. */
  boolean isFrame(Part part) {
    Box box = part.box();
    return IntStream.of(1, 3, 5, 7, 9).allMatch(tenths -> linesAllSides(part, tenths / 10.0))
        && parts.stream()
            .map(Part::box)
            .anyMatch(
                inner -> box.encloses(inner) && inner.span() >= MIN_FRAMED_SHARE * box.span());
  }

  private boolean linesAllSides(Part part, double along) {
    Box box = part.box();
    int x = box.left() + (int) (along * box.width());
    int y = box.top() + (int) (along * box.height());
    int band = 1 + (int) (FRAME_BAND * box.span());
    return meets(part, x, box.top(), 0, 1, band)
        && meets(part, x, box.bottom() - 1, 0, -1, band)
        && meets(part, box.left(), y, 1, 0, band)
        && meets(part, box.right() - 1, y, -1, 0, band);
  }

  private boolean meets(Part part, int x, int y, int across, int down, int steps) {
    return IntStream.range(0, steps).anyMatch(i -> idAt(x + i * across, y + i * down) == part.id());
  }

  /** The ink of some parts, with the faint pixels in their box. */
  ChannelPixels only(List<Part> chosen) {
    boolean[] kept = new boolean[parts.size() + 1];
    chosen.forEach(part -> kept[part.id()] = true);
    Box box = chosen.stream().map(Part::box).reduce(Box.NONE, Box::union);
    kept[0] = true;
    float[] values = new float[ink.values().length];
    for (int y = box.top() * cell; y < Math.min(ink.height(), box.bottom() * cell); y++) {
      for (int x = box.left() * cell; x < Math.min(ink.width(), box.right() * cell); x++) {
        values[y * ink.width() + x] = kept[idAt(x / cell, y / cell)] ? ink.at(x, y) : 0;
      }
    }
    return new ChannelPixels(ink.width(), ink.height(), values);
  }

  /**
   * Returns the parts of the drawing, without frames, specks and things that reach into the
   * picture; none if the picture is too busy.
   */
  List<Part> ofDrawing(PictureStyle.Ink style) {
    List<Part> candidates =
        parts.stream().filter(part -> style.framed() || !isFrame(part)).toList();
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
    return outline(chosen) >= MIN_DRAWING_SHARE * outline(inner) ? chosen : List.of();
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
