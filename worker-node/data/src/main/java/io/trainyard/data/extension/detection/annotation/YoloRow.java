package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.folder.BoxForm;
import io.trainyard.data.heuristics.Shares;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A line of a YOLO file: the number of a class, and a box or the points of a polygon. */
final class YoloRow {
  private static final Pattern BLANKS = Pattern.compile("[,;]?[\\s\\h]+|;");
  private static final int BOX = 4;

  /** The boxes of a cropped set reach over the edge, and the points of a pose have a 2. */
  private static final double MAX_FRACTION = 2;

  final long line;
  final String text;
  private final double first;
  final double[] rest;

  YoloRow(long line, String text) {
    this.line = line;
    this.text = text;
    double[] numbers = words().mapToDouble(DrawnBox::number).toArray();
    this.first = numbers.length == 0 ? Double.NaN : numbers[0];
    this.rest = Arrays.stream(numbers).skip(1).toArray();
  }

  /** A comma is a decimal mark, unless a blank follows it or its word also has a point. */
  private Stream<String> words() {
    return BLANKS
        .splitAsStream(text)
        .flatMap(word -> word.contains(".") ? Stream.of(word.split(",")) : Stream.of(word));
  }

  boolean isObject() {
    return rest.length >= BOX && isWhole(first) && Arrays.stream(rest).allMatch(Double::isFinite);
  }

  boolean hasFourNumbers() {
    return Arrays.stream(rest).filter(Double::isFinite).count() >= BOX
        || text.matches("[^,]+(,[\\d.]+){4,9}");
  }

  int classNumber() {
    return (int) first;
  }

  private double last() {
    return rest[rest.length - 1];
  }

  private static boolean isWhole(double number) {
    return number >= 0 && number == (int) number;
  }

  /** Each point of a pose has a third number, which is 0, 1 or 2, or the confidence of a model. */
  boolean mayBePose() {
    int points = (rest.length - BOX) / 3;
    int more = (rest.length - BOX) % 3;
    int visible = 0;
    int inside = 0;
    // An even count may be a polygon near the centre, all of whose numbers would lie in the box.
    boolean noPolygon = rest.length % 2 == 1;
    for (int at = BOX; at + 2 < rest.length; at += 3) {
      boolean unseen = rest[at] + rest[at + 1] == 0;
      inside += unseen || (isWithin(at, 0) && isWithin(at + 1, 1)) ? 1 : 0;
      visible += isWhole(rest[at + 2]) ? 1 : 0;
      noPolygon |= !isWithin(at + 2, 0) && !isWithin(at + 2, 1);
    }
    boolean scored = noPolygon && Shares.reaches(inside, points, 75);
    return points > more && more < 2 && (visible == points || scored);
  }

  private boolean isWithin(int at, int axis) {
    return 2 * Math.abs(rest[at] - rest[axis]) <= rest[axis + 2];
  }

  /** A confidence and the id of a track may follow. Among polygons, a last 1 is the bottom edge. */
  DrawnBox box(String name, boolean pose, int longestRow) {
    boolean tracked = isWhole(last()) && (last() > 1 || (last() == 1 && longestRow == BOX + 2));
    int length = rest.length - (tracked ? 1 : 0);
    return pose || length <= BOX + 1
        ? DrawnBox.of(name, BoxForm.CENTRE_AND_SIZE, rest)
        : DrawnBox.ofObject(name, DrawnBox.around(Arrays.copyOf(rest, length - length % 2)));
  }

  /** Returns why the numbers of an object are no box in fractions. */
  Optional<String> fault() {
    // Only the points of a pose may be in pixels, because they are not used.
    for (int at = 0; at < BOX; at++) {
      if (rest[at] > MAX_FRACTION
          && Arrays.stream(rest).filter(n -> n > MAX_FRACTION).count() >= BOX) {
        String word = words().toList().get(at + 1);
        return Optional.of(ImportNote.FAULT_YOLO_PIXELS.sentence(Words.printable(word)));
      }
    }
    // A fifth number that is no confidence and no id is an angle, in an unknown unit.
    boolean confidence = (last() >= 0 && last() <= 1) || (last() > 2 * Math.PI && last() <= 100);
    boolean turned = rest.length == BOX + 1 && !isWhole(last()) && !confidence;
    return turned ? Optional.of(ImportNote.FAULT_YOLO_ROW.sentence()) : Optional.empty();
  }
}
