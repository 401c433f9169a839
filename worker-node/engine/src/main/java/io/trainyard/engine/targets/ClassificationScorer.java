package io.trainyard.engine.targets;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ConfusionCell;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.ThresholdCurve;
import io.trainyard.engine.targets.ScoredPrediction.ClassPrediction;
import io.trainyard.engine.vectors.Vectors;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Scores the predictions of a classifier by their accuracy.
 *
 * @param calibration turns the outputs of the networks into the probabilities of the model
 */
record ClassificationScorer(List<String> classNames, UnaryOperator<float[]> calibration)
    implements Scorer {
  /** A label is doubtful only if another class is at least this many times as probable. */
  private static final double MIN_DOUBTFUL_ODDS = 2;

  private static final Comparator<ClassPrediction> MOST_CONFIDENT_FIRST =
      Comparator.comparingDouble(
              (ClassPrediction prediction) -> prediction.ofActual() - prediction.ofPredicted())
          .thenComparing(ScoredPrediction::position, ItemPosition.IN_ORDER);

  @Override
  public ClassPrediction score(ItemPosition position, double[] label, float[] outputs) {
    float[] probabilities = calibration.apply(outputs);
    int predictedClass = Vectors.argMax(outputs);
    int actual = (int) label[0];
    return new ClassPrediction(
        position, actual, predictedClass, probabilities[predictedClass], probabilities[actual]);
  }

  @Override
  public double labelDistance(double[] label, double[] other) {
    return label[0] == other[0] ? 0 : 1;
  }

  @Override
  public Estimate estimate(List<ScoredPrediction> predictions, double effectiveSampleSize) {
    List<ClassFigures> classes = classMetrics(predictions);
    double correct = classes.stream().mapToLong(ClassFigures::correct).sum();
    // The baseline always predicts the majority class.
    double majority = (double) classes.stream().mapToLong(ClassFigures::items).max().orElseThrow();
    return Estimate.ofAccuracy(
        correct / predictions.size(),
        majority / predictions.size(),
        predictions.size(),
        effectiveSampleSize);
  }

  @Override
  public double squaredErrorOfMistake(double meanError) {
    return 1;
  }

  /**
   * Compares the expected accuracies under the calibrated probabilities, because counts of correct
   * predictions would be mostly noise.
   */
  @Override
  public Gain ensembleGain(ItemPosition position, double[] label, List<float[]> memberOutputs) {
    float[] mean = Vectors.mean(memberOutputs);
    float[] probabilities = calibration.apply(mean);
    double memberAccuracy =
        memberOutputs.stream()
            .mapToDouble(member -> probabilities[Vectors.argMax(member)])
            .average()
            .orElseThrow();
    return new Gain(probabilities[Vectors.argMax(mean)] - memberAccuracy, 1);
  }

  @Override
  public boolean beatsChance(List<ScoredPrediction> predictions) {
    return findings(predictions).beatsChance();
  }

  /**
   * The cells of the confusion matrix take turns, so that the list begins with one example of each
   * kind of mistake.
   */
  @Override
  public Stream<ScoredPrediction> worstMistakes(List<ScoredPrediction> predictions) {
    Map<List<Integer>, Integer> seen = new HashMap<>();
    Map<Integer, List<ScoredPrediction>> turns = new TreeMap<>();
    for (ClassPrediction mistake : mistakes(predictions).toList()) {
      int turn = seen.merge(List.of(mistake.actual(), mistake.predicted()), 1, Integer::sum);
      turns.computeIfAbsent(turn, key -> new ArrayList<>()).add(mistake);
    }
    return turns.values().stream().flatMap(List::stream);
  }

  @Override
  public Stream<ScoredPrediction> doubtfulLabels(
      List<ScoredPrediction> predictions, List<ScoredPrediction> heldOut) {
    double baselineAccuracy = estimate(heldOut, heldOut.size()).baseline();
    double minConfidence =
        DoubtfulLabelThreshold.minConfidence(asClassPredictions(heldOut), 1 - baselineAccuracy);
    return mistakes(predictions)
        .filter(prediction ->
            prediction.ofPredicted()
                >= Math.max(minConfidence, MIN_DOUBTFUL_ODDS * prediction.ofActual()))
        .map(ScoredPrediction.class::cast);
  }

  @Override
  public AssessedItem describe(ScoredPrediction prediction, List<AssessedItem.Place> similar) {
    ClassPrediction classPrediction = (ClassPrediction) prediction;
    return new AssessedItem(
        classPrediction.position().place(),
        classNames.get(classPrediction.actual()),
        classNames.get(classPrediction.predicted()),
        (double) classPrediction.ofPredicted(),
        similar,
        null);
  }

  @Override
  public Optional<Finding> overfitting(Remedy remedy, double trainingError, double heldOutError) {
    return heldOutError - trainingError < MIN_OVERFITTING_GAP
        ? Optional.empty()
        : Optional.of(
            FindingCode.OVERFITTING.with(
                remedy, accuracyPercent(trainingError), accuracyPercent(heldOutError)));
  }

  @Override
  public Optional<Finding> rareLabelMissed(List<ScoredPrediction> predictions, Estimate estimate) {
    return findings(predictions).rareClassMissed(estimate);
  }

  @Override
  public @Nullable RareClass rareClass(
      List<ScoredPrediction> predictions, ToIntFunction<ItemPosition> groupOf) {
    return new RareClassAnalysis(findings(predictions), groupOf).find();
  }

  @Override
  public Optional<Finding> labelsConfused(List<ScoredPrediction> predictions) {
    return findings(predictions).classesConfused();
  }

  @Override
  public List<ClassFigures> classMetrics(List<ScoredPrediction> predictions) {
    long[] items = new long[classNames.size()];
    long[] correct = new long[classNames.size()];
    long[] predicted = new long[classNames.size()];
    for (ClassPrediction prediction : asClassPredictions(predictions)) {
      items[prediction.actual()]++;
      predicted[prediction.predicted()]++;
      correct[prediction.actual()] += prediction.error() == 0 ? 1 : 0;
    }
    return IntStream.range(0, classNames.size())
        .mapToObj(i -> new ClassAccuracy(classNames.get(i), items[i], correct[i], predicted[i]))
        .map(ClassFigures::of)
        .toList();
  }

  /** Returns the non-empty cells with some example items each, or none for too many classes. */
  @Override
  public List<ConfusionCell> confusionMatrix(List<ScoredPrediction> predictions) {
    if (classNames.size() > ConfusionCell.MAX_CLASSES) {
      return List.of();
    }
    Map<Integer, List<ClassPrediction>> cells =
        asClassPredictions(predictions).stream()
            .sorted(MOST_CONFIDENT_FIRST)
            .collect(
                groupingBy(
                    prediction -> prediction.actual() * classNames.size() + prediction.predicted(),
                    TreeMap::new,
                    toList()));
    return cells.values().stream().map(ClassificationScorer::cell).toList();
  }

  private static ConfusionCell cell(List<ClassPrediction> inCell) {
    return new ConfusionCell(
        inCell.get(0).actual(),
        inCell.get(0).predicted(),
        inCell.size(),
        inCell.stream()
            .limit(Assessment.DEFAULT_ITEMS)
            .map(prediction -> prediction.position().place())
            .toList());
  }

  @Override
  public @Nullable ThresholdCurve thresholdCurve(List<ScoredPrediction> predictions) {
    return RocAnalysis.curve(asClassPredictions(predictions), classNames);
  }

  private ClassificationFindings findings(List<ScoredPrediction> predictions) {
    return new ClassificationFindings(classMetrics(predictions), asClassPredictions(predictions));
  }

  private static Stream<ClassPrediction> mistakes(List<ScoredPrediction> predictions) {
    return asClassPredictions(predictions).stream()
        .filter(prediction -> prediction.error() > 0)
        .sorted(MOST_CONFIDENT_FIRST);
  }

  private static List<ClassPrediction> asClassPredictions(List<ScoredPrediction> predictions) {
    return predictions.stream().map(ClassPrediction.class::cast).toList();
  }

  private static int accuracyPercent(double error) {
    return (int) Math.round(100 * (1 - error));
  }
}
