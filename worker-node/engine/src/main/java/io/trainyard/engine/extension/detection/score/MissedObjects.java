package io.trainyard.engine.extension.detection.score;

import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Interval;
import io.trainyard.contract.score.Remedy;
import io.trainyard.engine.extension.detection.DetectorMemory;
import io.trainyard.engine.extension.detection.score.DetectorScores.Recall;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Looks for a kind of object that a detector finds significantly less often than others.
 *
 * @param rows with {@code columns} the size in pixels at which the detector sees an item
 * @param storedSide the longer side of a stored item
 * @param maxSide the highest resolution that fits into the memory of a worker
 */
public record MissedObjects(
    DetectorScores scores, int rows, int columns, int storedSide, int maxSide) {

  /** An object with less area than a square of this side is small. */
  private static final int SMALL_SIDE = 2 * BoxLabel.PATCH;

  private static final double ADVISED_ZOOM = 1.5;
  private static final double MIN_ZOOM = 1.2;

  /** An upload takes no larger {@code resize}. */
  private static final int MAX_RESIZE = 73 * BoxLabel.PATCH;

  /** With fewer objects, single ones decide a recall. */
  private static final int MIN_OBJECTS = 5;

  /** A smaller gap can be significant among many objects, but is not worth new data. */
  private static final double MIN_RECALL_GAP = 0.1;

  /** This stands for the recall of other objects, if there are hardly any. */
  private static final double USUAL_RECALL = 0.8;

  /** Small objects matter if this share of all objects is small and missed. */
  private static final double MIN_LOST_SHARE = 0.05;

  /** A class is rare if the largest one has this many times its objects. */
  private static final int RARITY = 3;

  /** Below this recall, the detector misses a class more often than it finds it. */
  private static final double MIN_RECALL = 0.5;

  /** With a better AP50, only the threshold hides the objects. */
  private static final double POOR_AP50 = 0.6;

  /** Advises all stored pixels, or else larger items, or cutting the pictures. */
  public Optional<Finding> tooSmall() {
    Predicate<ClassBox> isSmall =
        box -> box.bounds().area() * rows * columns < SMALL_SIDE * SMALL_SIDE;
    Recall small = scores.recallOf(isSmall);
    Recall larger = scores.recallOf(isSmall.negate());
    boolean compared = larger.objects() >= MIN_OBJECTS;
    if (!isClearlyBelow(small, compared ? larger.value() : USUAL_RECALL)
        || small.objects() - small.found()
            < MIN_LOST_SHARE * (small.objects() + larger.objects())) {
      return Optional.empty();
    }
    int side = Math.max(rows, columns);
    int finerSide = Math.min(storedSide, maxSide);
    if (finerSide >= MIN_ZOOM * side) {
      // A time that suited the coarse pictures would not suffice to encode the finer ones.
      Remedy finer =
          Remedy.cloneWith(
              Map.of(
                  HyperparameterCatalog.RESOLUTION.key(),
                  finerSide,
                  HyperparameterCatalog.BATCH_SIZE.key(),
                  DetectorMemory.SMALL_BATCH,
                  HyperparameterCatalog.TIME.key(),
                  TimeText.STANDARD));
      return Optional.of(
          FindingCode.RESOLUTION_TOO_LOW.with(
              finer, side, percent(small), (int) small.objects(), finerSide));
    }
    double zoom = Math.min(ADVISED_ZOOM, (double) Math.min(MAX_RESIZE, maxSide) / side);
    boolean moreDetail = zoom * side >= MIN_ZOOM * Math.min(side, storedSide);
    return Optional.of(
        FindingCode.OBJECTS_TOO_SMALL.with(
            Remedy.none(),
            (int) small.objects(),
            SMALL_SIDE,
            percent(small),
            compared ? percent(larger) : 0,
            moreDetail ? 1 : 0,
            zoomed(rows, zoom) + "x" + zoomed(columns, zoom)));
  }

  /** Reports the rare class with the lowest recall, if most of its objects are missed. */
  public Optional<Finding> rareClass() {
    List<ClassFigures> classes = scores.classes();
    ClassFigures largest = Collections.max(classes, Comparator.comparingLong(ClassFigures::items));
    return classes.stream()
        .filter(row -> RARITY * row.items() <= largest.items())
        .filter(row -> row.correct() < MIN_RECALL * row.items())
        .filter(row -> row.ap50() != null && row.ap50() < POOR_AP50)
        .filter(row -> isClearlyBelow(recall(row), recall(largest).value()))
        .min(Comparator.comparingDouble(row -> recall(row).value()))
        .map(row ->
            FindingCode.RARE_OBJECTS_MISSED.with(
                Remedy.none(), row.name(), (int) row.items(), (int) row.correct()));
  }

  private static boolean isClearlyBelow(Recall recall, double other) {
    return recall.objects() >= MIN_OBJECTS
        && Interval.ofShare(recall.value(), (double) recall.objects()).high()
            < other - MIN_RECALL_GAP;
  }

  private static Recall recall(ClassFigures row) {
    return new Recall(row.items(), row.correct());
  }

  private static int percent(Recall recall) {
    return (int) Math.round(100 * recall.value());
  }

  private static long zoomed(int side, double zoom) {
    return BoxLabel.PATCH * Math.round(side * zoom / BoxLabel.PATCH);
  }
}
