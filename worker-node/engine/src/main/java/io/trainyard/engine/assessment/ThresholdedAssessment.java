package io.trainyard.engine.assessment;

import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ConfusionCell;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Interval;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.ThresholdCurve;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.ClassificationTarget;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.ScoredPrediction.ClassPrediction;
import io.trainyard.engine.targets.Scorer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Recomputes the assessment of a binary classifier for a decision threshold, which is the
 * probability from which it predicts the second class. Without stored probabilities, the counts
 * come from the nearest point of its threshold curve.
 */
public record ThresholdedAssessment(
    Assessment stored, Optional<StoredPredictions> heldOut, double threshold) {
  /**
   * Returns the held-out predictions at this threshold, or empty if their probabilities were not
   * stored.
   */
  public Optional<StoredPredictions> predictions() {
    return heldOut
        .filter(all -> all.answers().stream().allMatch(item -> item.judged() != null))
        .map(all ->
            new StoredPredictions(
                all.metric(), all.answers().stream().map(this::applyThreshold).toList()));
  }

  private StoredPredictions.Entry applyThreshold(StoredPredictions.Entry item) {
    ClassPrediction before = Objects.requireNonNull(item.judged());
    ClassPrediction now =
        keepsClass(before.predicted(), before.ofPredicted())
            ? before
            : new ClassPrediction(
                before.position(),
                before.actual(),
                1 - before.predicted(),
                1 - before.ofPredicted(),
                before.ofActual());
    return new StoredPredictions.Entry(
        item.position(), item.group(), item.label(), now.predictedValues(), now);
  }

  private boolean keepsClass(int predicted, float probability) {
    return predicted == 1 ? probability >= (float) threshold : 1 - probability < (float) threshold;
  }

  /** Returns the stored assessment unchanged if it has no threshold curve. */
  public Assessment assessment() {
    ThresholdCurve curve = stored.curve();
    Estimate estimate = stored.estimate();
    if (estimate == null
        || curve == null
        || curve.points().isEmpty()
        || stored.classes().size() != 2) {
      return stored;
    }
    Scorer scorer = new ClassificationTarget(2, 0).scorer(classNames(), Calibration.NONE);
    Optional<List<ScoredPrediction>> scored =
        predictions()
            .map(all ->
                all.answers().stream()
                    .<ScoredPrediction>map(item -> Objects.requireNonNull(item.judged()))
                    .toList());
    List<ConfusionCell> cells = scored.map(scorer::confusionMatrix).orElseGet(() -> cellsOf(curve));
    List<ClassFigures> classes = List.of(figures(0, cells), figures(1, cells));
    return new Assessment(
        estimate(estimate, classes).withCaveat(estimate.caveat()),
        stored.findings().stream().filter(Finding::holdsWithThreshold).toList(),
        classes,
        curve,
        stored.points(),
        stored.importance(),
        scored.map(all -> mistakes(scorer, all)).orElseGet(() -> stillWrong(stored.mistakes())),
        stillWrong(stored.doubtfulLabels()),
        stored.columns(),
        /* verdict= */ null,
        cells,
        /* members= */ List.of(),
        stored.forecasts(),
        List.of(),
        null);
  }

  private List<ConfusionCell> cellsOf(ThresholdCurve curve) {
    ThresholdCurve.Point point = curve.nearest(threshold);
    int positive = classNames().get(1).equals(curve.positive()) ? 1 : 0;
    List<ConfusionCell> cells = new ArrayList<>();
    for (int actual = 0; actual < 2; actual++) {
      int predictedPositives =
          (int)
              (actual == positive
                  ? point.found(stored.classes())
                  : point.falseAlarms(stored.classes()));
      cells.add(new ConfusionCell(actual, positive, predictedPositives, List.of()));
      cells.add(
          new ConfusionCell(
              actual,
              1 - positive,
              (int) stored.classes().get(actual).items() - predictedPositives,
              List.of()));
    }
    return cells.stream().filter(cell -> cell.count() > 0).toList();
  }

  private ClassFigures figures(int index, List<ConfusionCell> cells) {
    List<ConfusionCell> predictedCells =
        cells.stream().filter(cell -> cell.predicted() == index).toList();
    long correct =
        predictedCells.stream()
            .filter(cell -> cell.actual() == index)
            .mapToLong(ConfusionCell::count)
            .sum();
    return ClassFigures.of(
        new ClassAccuracy(
            classNames().get(index),
            stored.classes().get(index).items(),
            correct,
            predictedCells.stream().mapToLong(ConfusionCell::count).sum()));
  }

  /**
   * Keeps the effective sample size, and the deduction that {@link ConservativeEstimate} has made.
   */
  private static Estimate estimate(Estimate before, List<ClassFigures> classes) {
    Estimate measured = before.byNewestLabels();
    long items = before.items();
    double independentMargin =
        measured.value() - Interval.ofShare(measured.value(), (double) items).low();
    double margin = measured.value() - measured.low();
    double effectiveSampleSize =
        margin > independentMargin ? items * Math.pow(independentMargin / margin, 2) : items;
    double accuracy =
        classes.stream().mapToDouble(figures -> (double) figures.correct()).sum() / items;
    double conservativeAccuracy = Math.max(0, accuracy - measured.value() + before.value());
    Estimate unadjusted =
        Estimate.ofAccuracy(accuracy, measured.baseline(), items, effectiveSampleSize);
    Estimate now =
        before.changed() == null
            ? unadjusted
            : unadjusted.limitedTo(
                Estimate.ofAccuracy(
                    conservativeAccuracy, before.baseline(), items, effectiveSampleSize));
    return before.rare() == null
        ? now
        : now.withRare(
            RareClass.of(Collections.min(classes, Comparator.comparingLong(ClassFigures::items)))
                .among(classes.size()));
  }

  private ItemPage mistakes(Scorer scorer, List<ScoredPrediction> predictions) {
    Map<AssessedItem.Place, List<AssessedItem.Place>> similar = new HashMap<>();
    stored.mistakes().items().forEach(item -> similar.put(item.place(), item.similar()));
    return scorer.describeAll(
        scorer.worstMistakes(predictions).limit(Assessor.MAX_MISTAKES).toList(), similar);
  }

  private ItemPage stillWrong(ItemPage page) {
    return ItemPage.of(
        page.items().stream()
            .filter(item ->
                item.probability() == null
                    || keepsClass(
                        classNames().indexOf(item.predicted()), item.probability().floatValue()))
            .toList());
  }

  private List<String> classNames() {
    return stored.classes().stream().map(ClassFigures::name).toList();
  }
}
