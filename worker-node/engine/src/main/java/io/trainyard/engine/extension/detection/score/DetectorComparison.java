package io.trainyard.engine.extension.detection.score;

import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.assessment.Improvements;
import io.trainyard.engine.assessment.PairedComparison;
import io.trainyard.engine.assessment.StoredPredictions;
import io.trainyard.engine.assessment.StoredPredictions.Entry;
import io.trainyard.engine.extension.detection.BoxDecoder;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * A paired bootstrap test of the mAP50 of two detectors, on the pictures that both have predicted
 * and by the boxes of the later one. Used by one thread.
 */
public final class DetectorComparison {
  private static final int MIN_GROUPS = 10;

  private final MeanAveragePrecision before;
  private final MeanAveragePrecision after;
  private final MeanAveragePrecision beforeByOldBoxes;
  private final List<Integer> groups = new ArrayList<>();

  /** The operators map the earlier positions and classes to the later ones, or to -1. */
  public DetectorComparison(
      StoredPredictions earlier,
      StoredPredictions later,
      IntUnaryOperator positions,
      IntUnaryOperator classes,
      int classCount) {
    before = new MeanAveragePrecision(classCount);
    after = new MeanAveragePrecision(classCount);
    beforeByOldBoxes = new MeanAveragePrecision(classCount);
    Map<Integer, Entry> byPosition = new HashMap<>();
    later.answers().forEach(answer -> byPosition.put(answer.position(), answer));
    for (Entry old : earlier.answers()) {
      List<ClassBox> all = boxesOf(old);
      List<ClassBox> boxes = new ArrayList<>(all);
      boxes.removeIf(box -> all.stream().anyMatch(other -> suppresses(other, box, classes)));
      boxes = ClassBox.renumbered(boxes, classes);
      beforeByOldBoxes.add(labelOf(old).renumbered(classes), boxes);
      Entry now = byPosition.get(positions.applyAsInt(old.position()));
      if (now != null) {
        before.add(labelOf(now), boxes);
        after.add(labelOf(now), boxesOf(now));
        groups.add(now.group());
      }
    }
  }

  private static PictureBoxes labelOf(Entry entry) {
    return PictureBoxes.ofLabel(entry.label().stream().mapToDouble(value -> value).toArray());
  }

  private static List<ClassBox> boxesOf(Entry entry) {
    FloatBuffer outputs = FloatBuffer.allocate(entry.answer().size());
    entry.answer().forEach(value -> outputs.put(value.floatValue()));
    return ClassBox.ofOutputs(outputs.array());
  }

  /** An object that had a box in each of two merged classes must not get a false positive. */
  private static boolean suppresses(ClassBox winner, ClassBox box, IntUnaryOperator classes) {
    return winner.probability() > box.probability()
        && winner.classIndex() != box.classIndex()
        && winner.bounds().iou(box.bounds()) > BoxDecoder.OVERLAP
        && classes.applyAsInt(winner.classIndex()) == classes.applyAsInt(box.classIndex());
  }

  /** Runs the test. The given caveats are added to those that the predictions show. */
  public Improvement improvement(String sinceRunId, List<String> caveats) {
    long groupCount = groups.stream().distinct().count();
    if (groupCount < MIN_GROUPS || after.objects() < PairedComparison.MIN_ITEMS) {
      return Improvements.unknown(sinceRunId, groups.size(), Improvement.FEW_SHARED_ITEMS);
    }
    double gain = after.map50() - before.map50();
    double margin = PairedComparison.Z_SCORE * standardError(gain, groupCount);
    // Boxes that follow the earlier model's answers favour it, so a loss must exceed its gain.
    double favour = Math.max(0, before.map50() - beforeByOldBoxes.map50());
    double high = gain + margin >= 0 ? gain + margin : Math.min(0, gain + margin + favour);
    List<String> all = new ArrayList<>(caveats);
    if (gain + margin < 0 && high == 0) {
      all.add(Improvement.OWN_ANSWERS);
    }
    double[] changes = differences(after.ofEachPicture(), before.ofEachPicture());
    return Improvements.addTo(
        new Improvement(
            Improvements.outcome(gain - margin, high),
            sinceRunId,
            groups.size(),
            ScoreMetric.ACCURACY.of(before.map50()),
            ScoreMetric.ACCURACY.of(after.map50()),
            gain - margin,
            high,
            (int) Arrays.stream(changes).filter(change -> change > 0).count(),
            (int) Arrays.stream(changes).filter(change -> change < 0).count(),
            all,
            "",
            /* relevance= */ null,
            ScoreMetric.MAP50));
  }

  /** A bootstrap of few groups is too narrow, so it is widened. It is at least one object. */
  private double standardError(double gain, long groupCount) {
    int[] group = groups.stream().mapToInt(Integer::intValue).toArray();
    double[] gains = differences(after.resampled(group), before.resampled(group));
    double variance = Arrays.stream(gains).map(one -> Math.pow(one - gain, 2)).sum() / gains.length;
    return Math.max(Math.sqrt(variance * groupCount / (groupCount - 3)), 1.0 / after.objects());
  }

  private static double[] differences(double[] after, double[] before) {
    return IntStream.range(0, after.length).mapToDouble(i -> after[i] - before[i]).toArray();
  }
}
