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
 * Judges the answers of a classifier.
 *
 * @param calibrated turns the outputs of the networks into the probabilities of the model
 */
record ClassificationScorer(List<String> names, UnaryOperator<float[]> calibrated) implements Scorer {
  /** A label is only doubtful if another class is so many times as probable. */
  private static final double DOUBTFUL_ODDS = 2;

  private static final Comparator<ClassPrediction> MOST_CONFIDENT_FIRST =
      Comparator.comparingDouble((ClassPrediction answer) -> answer.ofActual() - answer.ofPredicted())
          .thenComparing(ScoredPrediction::position, ItemPosition.IN_ORDER);

  @Override
  public ClassPrediction score(ItemPosition position, double[] label, float[] outputs) {
    float[] probabilities = calibrated.apply(outputs);
    int best = Vectors.argMax(outputs);
    int actual = (int) label[0];
    return new ClassPrediction(position, actual, best, probabilities[best], probabilities[actual]);
  }

  @Override
  public double labelDistance(double[] label, double[] other) {
    return label[0] == other[0] ? 0 : 1;
  }

  @Override
  public Estimate estimate(List<ScoredPrediction> answers, double independentItems) {
    List<ClassFigures> classes = classMetrics(answers);
    double right = classes.stream().mapToLong(ClassFigures::correct).sum();
    double baseline = NaiveBaseline.accuracy(classes, answers.size());
    return Estimate.ofAccuracy(right / answers.size(), baseline, answers.size(), independentItems);
  }

  @Override
  public double squaredErrorOfMistake(double meanError) {
    return 1;
  }

  /**
   * Counting right answers would be mostly noise; calibrated probabilities give their expectation.
   */
  @Override
  public Gain ensembleGain(ItemPosition position, double[] label, List<float[]> members) {
    float[] mean = Vectors.mean(members);
    float[] chances = calibrated.apply(mean);
    double ofMembers =
        members.stream()
            .mapToDouble(member -> chances[Vectors.argMax(member)])
            .average()
            .orElseThrow();
    return new Gain(chances[Vectors.argMax(mean)] - ofMembers, 1);
  }

  @Override
  public boolean beatsChance(List<ScoredPrediction> answers) {
    return findings(answers).beatsChance();
  }

  /**
   * The pairs of actual and predicted class take turns, so that the first show each kind of
   * mistake.
   */
  @Override
  public Stream<ScoredPrediction> worstMistakes(List<ScoredPrediction> answers) {
    Map<List<Integer>, Integer> seen = new HashMap<>();
    Map<Integer, List<ScoredPrediction>> turns = new TreeMap<>();
    for (ClassPrediction wrong : wrong(answers).toList()) {
      int turn = seen.merge(List.of(wrong.actual(), wrong.predicted()), 1, Integer::sum);
      turns.computeIfAbsent(turn, key -> new ArrayList<>()).add(wrong);
    }
    return turns.values().stream().flatMap(List::stream);
  }

  @Override
  public Stream<ScoredPrediction> doubtfulLabels(List<ScoredPrediction> answers, List<ScoredPrediction> heldOut) {
    double guessed = estimate(heldOut, heldOut.size()).baseline();
    double sure = DoubtfulLabelThreshold.confidentFrom(own(heldOut), 1 - guessed);
    return wrong(answers)
        .filter(answer -> answer.ofPredicted() >= Math.max(sure, DOUBTFUL_ODDS * answer.ofActual()))
        .map(ScoredPrediction.class::cast);
  }

  @Override
  public AssessedItem describe(ScoredPrediction answer, List<AssessedItem.Place> similar) {
    ClassPrediction one = (ClassPrediction) answer;
    return new AssessedItem(
        one.position().place(),
        names.get(one.actual()),
        names.get(one.predicted()),
        (double) one.ofPredicted(),
        similar);
  }

  @Override
  public Optional<Finding> overfitting(Remedy remedy, double learnedError, double heldOutError) {
    return heldOutError - learnedError < MIN_OVERFITTING_GAP
        ? Optional.empty()
        : Optional.of(
            FindingCode.OVERFITTING.with(
                remedy, percentRight(learnedError), percentRight(heldOutError)));
  }

  @Override
  public Optional<Finding> rareLabelMissed(List<ScoredPrediction> answers, Estimate estimate) {
    return findings(answers).rareClassMissed(estimate);
  }

  @Override
  public @Nullable RareClass rareClass(
      List<ScoredPrediction> answers, ToIntFunction<ItemPosition> groupOf) {
    return new RareClassAnalysis(findings(answers), groupOf).find();
  }

  @Override
  public Optional<Finding> labelsConfused(List<ScoredPrediction> answers) {
    return findings(answers).classesConfused();
  }

  @Override
  public List<ClassFigures> classMetrics(List<ScoredPrediction> answers) {
    long[] items = new long[names.size()];
    long[] correct = new long[names.size()];
    long[] predicted = new long[names.size()];
    for (ClassPrediction answer : own(answers)) {
      items[answer.actual()]++;
      predicted[answer.predicted()]++;
      correct[answer.actual()] += answer.error() == 0 ? 1 : 0;
    }
    return IntStream.range(0, names.size())
        .mapToObj(i -> new ClassAccuracy(names.get(i), items[i], correct[i], predicted[i]))
        .map(ClassFigures::of)
        .toList();
  }

  @Override
  public List<ConfusionCell> confusionMatrix(List<ScoredPrediction> answers) {
    if (names.size() > ConfusionCell.MAX_CLASSES) {
      return List.of();
    }
    Map<Integer, List<ClassPrediction>> cells =
        own(answers).stream()
            .sorted(MOST_CONFIDENT_FIRST)
            .collect(
                groupingBy(
                    answer -> answer.actual() * names.size() + answer.predicted(),
                    TreeMap::new,
                    toList()));
    return cells.values().stream().map(ClassificationScorer::cell).toList();
  }

  private static ConfusionCell cell(List<ClassPrediction> answers) {
    return new ConfusionCell(
        answers.get(0).actual(),
        answers.get(0).predicted(),
        answers.size(),
        answers.stream()
            .limit(Assessment.DEFAULT_ITEMS)
            .map(answer -> answer.position().place())
            .toList());
  }

  @Override
  public @Nullable ThresholdCurve thresholdCurve(List<ScoredPrediction> answers) {
    return RocAnalysis.curve(own(answers), names);
  }

  private ClassificationFindings findings(List<ScoredPrediction> answers) {
    return new ClassificationFindings(classMetrics(answers), own(answers));
  }

  private static Stream<ClassPrediction> wrong(List<ScoredPrediction> answers) {
    return own(answers).stream().filter(answer -> answer.error() > 0).sorted(MOST_CONFIDENT_FIRST);
  }

  private static List<ClassPrediction> own(List<ScoredPrediction> answers) {
    return answers.stream().map(ClassPrediction.class::cast).toList();
  }

  private static int percentRight(double error) {
    return (int) Math.round(100 * (1 - error));
  }
}
