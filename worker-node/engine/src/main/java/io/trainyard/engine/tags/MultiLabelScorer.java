package io.trainyard.engine.tags;

import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.TagRates;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.vectors.Vectors;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Scores the predictions of a multi-label model by their micro F1.
 *
 * @param calibrationOf gives the calibration with which an item is scored
 */
record MultiLabelScorer(
    List<String> tagNames,
    Calibration calibration,
    Function<ItemPosition, Calibration> calibrationOf)
    implements Scorer {
  /** More standard deviations than for classes, because one of many tags can be lucky. */
  private static final double MIN_Z_SCORE = 4;

  /** A rare tag has hardly any variance, so that a few lucky hits would pass the test. */
  private static final int LUCKY_HITS = 2;

  /** A label is doubtful if it lacks a tag that has at least this probability. */
  private static final double MIN_DOUBTFUL_PROBABILITY = 0.97;

  /** A tag with fewer items may be missed by chance, or is a typo that the preview has reported. */
  private static final int MIN_ITEMS_OF_MISSED_TAG = 5;

  private static final int THRESHOLD_FOLDS = 5;

  /** Thresholds that were fitted to more items score no better on them than on new items. */
  private static final int MAX_CROSS_FITTED_ITEMS = 5_000;

  @SuppressWarnings("ArrayRecordComponent") // They are never compared.
  record TagPrediction(
      ItemPosition position, BitSet actual, BitSet predicted, float[] probabilities)
      implements ScoredPrediction {

    /** Returns 1 minus the F1 of this item. */
    @Override
    public double error() {
      return errorOf(actual, predicted);
    }

    @Override
    public List<Double> labelValues() {
      return actual.stream().asDoubleStream().boxed().toList();
    }

    @Override
    public List<Double> predictedValues() {
      return predicted.stream().asDoubleStream().boxed().toList();
    }

    int truePositives() {
      return intersectionSize(actual, predicted);
    }

    int size() {
      return actual.cardinality() + predicted.cardinality();
    }

    /** Returns the sum of the squared differences between the probabilities and the label. */
    double brierScore() {
      return IntStream.range(0, probabilities.length)
          .mapToDouble(tag -> Math.pow(probabilities[tag] - (actual.get(tag) ? 1 : 0), 2))
          .sum();
    }

    double maxFalsePositiveProbability() {
      return predicted.stream()
          .filter(tag -> !actual.get(tag))
          .mapToDouble(tag -> probabilities[tag])
          .max()
          .orElse(0);
    }
  }

  @Override
  public TagPrediction score(ItemPosition position, double[] label, float[] outputs) {
    Calibration used = calibrationOf.apply(position);
    float[] probabilities = used.apply(outputs);
    BitSet predicted = new BitSet();
    for (int tag = 0; tag < outputs.length; tag++) {
      predicted.set(tag, probabilities[tag] >= used.plattScaling(tag).threshold());
    }
    return new TagPrediction(position, setOf(label), predicted, probabilities);
  }

  /** An item that helped to choose the thresholds is scored with thresholds chosen without it. */
  @Override
  public Scorer crossFitted(List<HeldOutPrediction> heldOut) {
    boolean fittedToTest =
        heldOut.stream().allMatch(item -> item.split() == Split.TEST)
            || heldOut.stream().anyMatch(item -> item.split() == Split.TEST && item.fold() > 0);
    Predicate<Split> isFitted = split -> fittedToTest || split != Split.TEST;
    List<HeldOutPrediction> fitted =
        heldOut.stream().filter(item -> isFitted.test(item.split())).toList();
    if (fitted.size() > MAX_CROSS_FITTED_ITEMS
        || fitted.stream().map(item -> foldOf(item.position())).distinct().count() < 2) {
      return this;
    }
    List<Calibration> folds =
        IntStream.range(0, THRESHOLD_FOLDS).mapToObj(fold -> fittedWithout(fold, fitted)).toList();
    return new MultiLabelScorer(
        tagNames,
        calibration,
        item -> isFitted.test(item.split()) ? folds.get(foldOf(item)) : calibration);
  }

  private static Calibration fittedWithout(int fold, List<HeldOutPrediction> items) {
    List<HeldOutPrediction> others =
        items.stream().filter(item -> foldOf(item.position()) != fold).toList();
    return Calibration.of(null, null, MultiLabelCalibrator.fit(others));
  }

  private static int foldOf(ItemPosition item) {
    return (int) (item.index() % THRESHOLD_FOLDS);
  }

  @Override
  public double labelDistance(double[] label, double[] second) {
    return errorOf(setOf(label), setOf(second));
  }

  /**
   * The tags of one item are correlated, so the confidence interval uses the variance of a ratio of
   * sums over items.
   */
  @Override
  public Estimate estimate(List<ScoredPrediction> predictions, double effectiveSampleSize) {
    double truePositives = sum(predictions, TagPrediction::truePositives);
    double predicted = sum(predictions, prediction -> prediction.predicted().cardinality());
    double actual = sum(predictions, prediction -> prediction.actual().cardinality());
    double f1 = MultiLabelEvaluator.f1(truePositives, predicted, actual);
    double sumOfSquares =
        sum(
            predictions,
            prediction -> Math.pow(2 * prediction.truePositives() - f1 * prediction.size(), 2));
    double trials =
        sumOfSquares == 0
            ? Math.min(predictions.size(), actual)
            : Math.min(
                predicted + actual, f1 * (1 - f1) * Math.pow(predicted + actual, 2) / sumOfSquares);
    return Estimate.ofAccuracy(
            f1,
            MultiLabelEvaluator.baselineF1(classMetrics(predictions), predictions.size()),
            predictions.size(),
            Math.max(1, trials * effectiveSampleSize / predictions.size()))
        .withTags(
            new TagRates(
                truePositives / Math.max(1, predicted), truePositives / Math.max(1, actual)));
  }

  @Override
  public double squaredErrorOfMistake(double meanError) {
    return 1;
  }

  @Override
  public Gain ensembleGain(ItemPosition position, double[] label, List<float[]> memberOutputs) {
    double error =
        memberOutputs.stream()
            .mapToDouble(member -> score(position, label, member).error())
            .average()
            .orElseThrow();
    return new Gain(error - score(position, label, Vectors.mean(memberOutputs)).error(), 1);
  }

  /**
   * Tests each tag alone, because one tag that nearly all items have raises the baseline of the
   * micro F1, however well the others are predicted.
   */
  @Override
  public boolean beatsChance(List<ScoredPrediction> predictions) {
    return classMetrics(predictions).stream()
        .anyMatch(tag -> tagBeatsChance(tag, predictions.size()));
  }

  private static boolean tagBeatsChance(ClassFigures tag, double items) {
    double prevalence = tag.items() / items;
    double variance =
        tag.predicted() * prevalence * (1 - prevalence) * (1 - tag.predicted() / items);
    return tag.correct() - tag.predicted() * prevalence
        > MIN_Z_SCORE * Math.sqrt(variance) + LUCKY_HITS;
  }

  @Override
  public Stream<ScoredPrediction> worstMistakes(List<ScoredPrediction> predictions) {
    return largestFirst(
        asTagPredictions(predictions).filter(prediction -> prediction.error() > 0),
        TagPrediction::brierScore);
  }

  /**
   * Looks only for missing tags, because people forget tags far more often than they add wrong
   * ones.
   */
  @Override
  public Stream<ScoredPrediction> doubtfulLabels(
      List<ScoredPrediction> predictions, List<ScoredPrediction> heldOut) {
    return largestFirst(
        asTagPredictions(predictions)
            .filter(
                prediction -> prediction.maxFalsePositiveProbability() >= MIN_DOUBTFUL_PROBABILITY),
        TagPrediction::maxFalsePositiveProbability);
  }

  @Override
  public AssessedItem describe(ScoredPrediction prediction, List<AssessedItem.Place> similar) {
    TagPrediction first = (TagPrediction) prediction;
    return new AssessedItem(
        first.position().place(),
        textOf(first.actual()),
        textOf(first.predicted()),
        null,
        similar,
        null);
  }

  @Override
  public Optional<Finding> overfitting(Remedy remedy, double trainingError, double heldOutError) {
    return heldOutError - trainingError < MIN_OVERFITTING_GAP
        ? Optional.empty()
        : Optional.of(
            FindingCode.OVERFITTING_TAGS.with(
                remedy,
                (int) Math.round(100 * (1 - trainingError)),
                (int) Math.round(100 * (1 - heldOutError))));
  }

  /** Reports the most frequent tag that is never found. */
  @Override
  public Optional<Finding> rareLabelMissed(List<ScoredPrediction> predictions, Estimate estimate) {
    return classMetrics(predictions).stream()
        .filter(tag -> tag.correct() == 0 && tag.items() >= MIN_ITEMS_OF_MISSED_TAG)
        .max(Comparator.comparingLong(ClassFigures::items))
        .map(tag -> FindingCode.TAG_MISSED.with(Remedy.addData(), tag.name(), (int) tag.items()));
  }

  @Override
  public List<ClassFigures> classMetrics(List<ScoredPrediction> predictions) {
    long[] items = new long[tagNames.size()];
    long[] correct = new long[tagNames.size()];
    long[] predicted = new long[tagNames.size()];
    double[] confidence = new double[tagNames.size()];
    for (TagPrediction prediction : asTagPredictions(predictions).toList()) {
      prediction.actual().stream().forEach(tag -> items[tag]++);
      for (int tag : prediction.predicted().stream().toArray()) {
        predicted[tag]++;
        correct[tag] += prediction.actual().get(tag) ? 1 : 0;
        confidence[tag] += prediction.probabilities()[tag];
      }
    }
    return IntStream.range(0, tagNames.size())
        .mapToObj(i ->
            ClassFigures.of(new ClassAccuracy(tagNames.get(i), items[i], correct[i], predicted[i]))
                .ofTag(
                    Double.parseDouble(Float.toString(calibration.plattScaling(i).threshold())),
                    predicted[i] == 0 ? null : confidence[i] / predicted[i]))
        .toList();
  }

  private String textOf(BitSet tags) {
    return tags.stream().mapToObj(tagNames::get).collect(Collectors.joining(TagLabel.JOINER));
  }

  private static BitSet setOf(double[] label) {
    BitSet tags = new BitSet();
    MultiLabelTarget.tagsOf(label).forEach(tags::set);
    return tags;
  }

  private static int intersectionSize(BitSet first, BitSet second) {
    return (int) first.stream().filter(second::get).count();
  }

  private static double errorOf(BitSet first, BitSet second) {
    return first.equals(second)
        ? 0
        : 1
            - MultiLabelEvaluator.f1(
                intersectionSize(first, second), first.cardinality(), second.cardinality());
  }

  private static Stream<ScoredPrediction> largestFirst(
      Stream<TagPrediction> predictions, ToDoubleFunction<TagPrediction> size) {
    record Sized(TagPrediction prediction, double size) {}
    return predictions
        .map(prediction -> new Sized(prediction, size.applyAsDouble(prediction)))
        .sorted(Comparator.comparingDouble(Sized::size).reversed())
        .map(Sized::prediction);
  }

  private static double sum(
      List<ScoredPrediction> predictions, ToDoubleFunction<TagPrediction> value) {
    return asTagPredictions(predictions).mapToDouble(value).sum();
  }

  private static Stream<TagPrediction> asTagPredictions(List<ScoredPrediction> predictions) {
    return predictions.stream().map(TagPrediction.class::cast);
  }
}
