package io.trainyard.engine.extension.detection.score;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The objects of a picture and the boxes predicted for it, matched as COCO does: the most probable
 * box first, each with the free object of its class that it overlaps most. So a threshold on the
 * probability leaves the matches of the remaining boxes as they are.
 *
 * @param all the most probable first
 */
record MatchedPicture(PictureBoxes label, List<Match> all) {
  /** The IoU from which an object counts as found. */
  static final double MIN_IOU = 0.5;

  /**
   * A predicted box.
   *
   * @param object the index of the labelled box that it matches; negative if there is none
   * @param ignored whether it matches no object but lies in a crowd, and so is no false positive
   */
  record Match(ClassBox box, int object, boolean ignored) {
    boolean isHit() {
      return object >= 0;
    }
  }

  static MatchedPicture of(HeldOutPrediction prediction) {
    return of(PictureBoxes.ofLabel(prediction.label()), ClassBox.ofOutputs(prediction.outputs()));
  }

  static MatchedPicture of(PictureBoxes label, List<ClassBox> predicted) {
    List<ClassBox> sorted = new ArrayList<>(ClassBox.inside(label.picture(), predicted));
    sorted.sort(Comparator.comparingDouble(ClassBox::probability).reversed());
    return match(label, sorted, MIN_IOU);
  }

  /** Matches the same boxes with another IoU threshold. */
  MatchedPicture atIou(double minIou) {
    return match(label, all.stream().map(Match::box).toList(), minIou);
  }

  /** Keeps the boxes whose probability reaches the threshold. */
  MatchedPicture from(double threshold) {
    return new MatchedPicture(
        label, all.stream().filter(match -> match.box.probability() >= threshold).toList());
  }

  /** Returns the hits and the false positives. */
  List<Match> matches() {
    return all.stream().filter(match -> !match.ignored).toList();
  }

  int objects() {
    return label.boxes().size();
  }

  int found() {
    return (int) all.stream().filter(Match::isHit).count();
  }

  int invented() {
    return matches().size() - found();
  }

  List<ClassBox> missed() {
    Set<Integer> found = all.stream().map(Match::object).collect(Collectors.toSet());
    return IntStream.range(0, objects())
        .filter(object -> !found.contains(object))
        .mapToObj(label.boxes()::get)
        .toList();
  }

  private static MatchedPicture match(PictureBoxes label, List<ClassBox> sorted, double minIou) {
    List<ClassBox> objects = label.boxes();
    boolean[] taken = new boolean[objects.size()];
    List<Match> matches = new ArrayList<>();
    for (ClassBox box : sorted) {
      int best = -1;
      double bestIou = minIou;
      for (int i = 0; i < taken.length; i++) {
        boolean free = !taken[i] && objects.get(i).classIndex() == box.classIndex();
        double iou = free ? box.bounds().iou(objects.get(i).bounds()) : 0;
        if (iou >= bestIou) {
          best = i;
          bestIou = iou;
        }
      }
      if (best >= 0) {
        taken[best] = true;
      }
      matches.add(new Match(box, best, best < 0 && isInCrowd(box, label, minIou)));
    }
    return new MatchedPicture(label, matches);
  }

  /** With a crowd, the intersection is divided by the area of the predicted box alone. */
  private static boolean isInCrowd(ClassBox box, PictureBoxes label, double minIou) {
    BoundingBox own = box.bounds();
    return label.crowds().stream()
        .filter(crowd -> crowd.classIndex() == box.classIndex())
        .anyMatch(crowd -> own.clippedTo(crowd.bounds()).area() / own.area() >= minIou);
  }
}
