package io.trainyard.data.folder;

import io.trainyard.contract.detection.BoundingBox;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What the four numbers of a box stand for. */
public enum BoxForm {
  /** Left, top, right and bottom. */
  CORNERS(
      "xmin ymin xmax ymax",
      "minx miny maxx maxy",
      "x1 y1 x2 y2",
      "x0 y0 x1 y1",
      "left top right bottom"),
  /** Left, top, width and height. */
  CORNER_AND_SIZE("xmin ymin w h", "left top w h", "x1 y1 w h", "x y w h"),
  /** The centre, width and height. */
  CENTRE_AND_SIZE("xcenter ycenter w h", "centerx centery w h", "cx cy w h", "xc yc w h");

  /** A name, four coordinates and a class, as RetinaNet takes them without a header. */
  public static final List<String> UNNAMED = List.of("1", "2", "3", "4", "5", "6");

  private final String spellings;

  BoxForm(String... spellings) {
    this.spellings = String.join(",", spellings);
  }

  /** Returns the sets of four {@linkplain #plain plain} names that tables give such columns. */
  public Stream<List<String>> columns() {
    return Stream.of(spellings.split(",")).map(names -> List.of(names.split(" ")));
  }

  /** Returns the name of a column without what differs between tools: bbox_width becomes w. */
  public static String plain(String column) {
    return column
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z\\d]", "")
        .replaceFirst("^(b?box|roi)(?!(es)?$)", "")
        .replace("width", "w")
        .replace("height", "h");
  }

  /** Returns a text such as "xmin, ymin, xmax, ymax". */
  public String words() {
    return String.join(", ", columns().findFirst().orElseThrow());
  }

  /** Takes the first four numbers. */
  public BoundingBox of(double... n) {
    return switch (this) {
      case CORNERS ->
          new BoundingBox(
              Math.min(n[0], n[2]),
              Math.min(n[1], n[3]),
              Math.max(n[0], n[2]),
              Math.max(n[1], n[3]));
      case CORNER_AND_SIZE -> CORNERS.of(n[0], n[1], n[0] + n[2], n[1] + n[3]);
      case CENTRE_AND_SIZE -> CORNER_AND_SIZE.of(n[0] - n[2] / 2, n[1] - n[3] / 2, n[2], n[3]);
    };
  }
}
