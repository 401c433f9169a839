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
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.NaiveBaseline;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.vectors.Vectors;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Judges the answers of a model of tags. */
record MultiLabelScorer(List<String> names, Calibration calibration) implements Scorer {

  /** A label is doubtful if the model is so sure of a tag that the item lacks. */
  private static final double DOUBTFUL = 0.97;

  /** A tag of fewer items is missed by chance, or is a slip that the preview has named. */
  private static final int MIN_ITEMS_OF_MISSED_TAG = 5;

  @SuppressWarnings("ArrayRecordComponent") // Answers are never compared.
  record TagPrediction(ItemPosition position, BitSet actual, BitSet given, float[] probabilities)
      implements ScoredPrediction {

    /** What the F1 of this item lacks. */
    @Override
    public double error() {
      return errorOf(actual, given);
    }

    @Override
    public List<Double> labelValues() {
      return actual.stream().asDoubleStream().boxed().toList();
    }

    @Override
    public List<Double> predictedValues() {
      return given.stream().asDoubleStream().boxed().toList();
    }

    int found() {
      return shared(actual, given);
    }

    int size() {
      return actual.cardinality() + given.cardinality();
    }

    /** How far all probabilities are from the label. */
    double distance() {
      return IntStream.range(0, probabilities.length)
          .mapToDouble(tag -> Math.pow(probabilities[tag] - (actual.get(tag) ? 1 : 0), 2))
          .sum();
    }

    double confidenceInUnlabelled() {
      return given.stream()
          .filter(tag -> !actual.get(tag))
          .mapToDouble(tag -> probabilities[tag])
          .max()
          .orElse(0);
    }
  }

  @Override
  public TagPrediction score(ItemPosition position, double[] label, float[] outputs) {
    float[] probabilities = calibration.apply(outputs);
    BitSet given = new BitSet();
    for (int tag = 0; tag < outputs.length; tag++) {
      given.set(tag, probabilities[tag] >= calibration.plattScaling(tag).threshold());
    }
    return new TagPrediction(position, setOf(label), given, probabilities);
  }

  @Override
  public double labelDistance(double[] label, double[] other) {
    return errorOf(setOf(label), setOf(other));
  }

  /** The tags of an item depend on each other, so the variance is that of a ratio over items. */
  @Override
  public Estimate estimate(List<ScoredPrediction> answers, double independentItems) {
    double found = sum(answers, TagPrediction::found);
    double given = sum(answers, answer -> answer.given().cardinality());
    double actual = sum(answers, answer -> answer.actual().cardinality());
    double f1 = MultiLabelEvaluator.f1(found, given, actual);
    double squares = sum(answers, answer -> Math.pow(2 * answer.found() - f1 * answer.size(), 2));
    double trials =
        squares == 0
            ? Math.min(answers.size(), actual)
            : Math.min(given + actual, f1 * (1 - f1) * Math.pow(given + actual, 2) / squares);
    return Estimate.ofAccuracy(
            f1,
            NaiveBaseline.f1(classMetrics(answers), answers.size()),
            answers.size(),
            Math.max(1, trials * independentItems / answers.size()))
        .withTags(new TagRates(found / Math.max(1, given), found / Math.max(1, actual)));
  }

  @Override
  public double squaredErrorOfMistake(double meanError) {
    return 1;
  }

  @Override
  public Gain ensembleGain(ItemPosition position, double[] label, List<float[]> members) {
    double error =
        members.stream()
            .mapToDouble(member -> score(position, label, member).error())
            .average()
            .orElseThrow();
    return new Gain(error - score(position, label, Vectors.mean(members)).error(), 1);
  }

  /** A tag of nearly all items lifts the baseline, however well the others are told. */
  @Override
  public boolean beatsChance(List<ScoredPrediction> answers) {
    return classMetrics(answers).stream().anyMatch(tag -> isClearlyTold(tag, answers.size()));
  }

  /** Four deviations, because one of many tags is lucky. */
  private static boolean isClearlyTold(ClassFigures tag, double items) {
    double share = tag.items() / items;
    double variance = tag.predicted() * share * (1 - share) * (1 - tag.predicted() / items);
    return tag.correct() - tag.predicted() * share > 4 * Math.sqrt(variance) + 2;
  }

  @Override
  public Stream<ScoredPrediction> worstMistakes(List<ScoredPrediction> answers) {
    return largestFirst(own(answers).filter(answer -> answer.error() > 0), TagPrediction::distance);
  }

  /** People forget tags far more often than they add wrong ones. */
  @Override
  public Stream<ScoredPrediction> doubtfulLabels(List<ScoredPrediction> answers, List<ScoredPrediction> heldOut) {
    return largestFirst(
        own(answers).filter(answer -> answer.confidenceInUnlabelled() >= DOUBTFUL),
        TagPrediction::confidenceInUnlabelled);
  }

  @Override
  public AssessedItem describe(ScoredPrediction answer, List<AssessedItem.Place> similar) {
    TagPrediction one = (TagPrediction) answer;
    return new AssessedItem(
        one.position().place(), textOf(one.actual()), textOf(one.given()), null, similar);
  }

  @Override
  public Optional<Finding> overfitting(Remedy remedy, double learnedError, double heldOutError) {
    return heldOutError - learnedError < MIN_OVERFITTING_GAP
        ? Optional.empty()
        : Optional.of(
            FindingCode.OVERFITTING_TAGS.with(
                remedy,
                (int) Math.round(100 * (1 - learnedError)),
                (int) Math.round(100 * (1 - heldOutError))));
  }

  /** The most frequent of the tags that are never found. */
  @Override
  public Optional<Finding> rareLabelMissed(List<ScoredPrediction> answers, Estimate estimate) {
    return classMetrics(answers).stream()
        .filter(tag -> tag.correct() == 0 && tag.items() >= MIN_ITEMS_OF_MISSED_TAG)
        .max(Comparator.comparingLong(ClassFigures::items))
        .map(tag -> FindingCode.TAG_MISSED.with(Remedy.addData(), tag.name(), (int) tag.items()));
  }

  @Override
  public List<ClassFigures> classMetrics(List<ScoredPrediction> answers) {
    long[] items = new long[names.size()];
    long[] correct = new long[names.size()];
    long[] given = new long[names.size()];
    double[] confidence = new double[names.size()];
    for (TagPrediction answer : own(answers).toList()) {
      answer.actual().stream().forEach(tag -> items[tag]++);
      for (int tag : answer.given().stream().toArray()) {
        given[tag]++;
        correct[tag] += answer.actual().get(tag) ? 1 : 0;
        confidence[tag] += answer.probabilities()[tag];
      }
    }
    return IntStream.range(0, names.size())
        .mapToObj(
            i ->
                ClassFigures.of(new ClassAccuracy(names.get(i), items[i], correct[i], given[i]))
                    .ofTag(
                        Double.parseDouble(Float.toString(calibration.plattScaling(i).threshold())),
                        given[i] == 0 ? null : confidence[i] / given[i]))
        .toList();
  }

  private String textOf(BitSet tags) {
    return tags.stream().mapToObj(names::get).collect(Collectors.joining(TagLabel.JOINER));
  }

  private static BitSet setOf(double[] label) {
    BitSet tags = new BitSet();
    MultiLabelTarget.own(label).forEach(tags::set);
    return tags;
  }

  private static int shared(BitSet one, BitSet other) {
    return (int) one.stream().filter(other::get).count();
  }

  private static double errorOf(BitSet one, BitSet other) {
    return one.equals(other)
        ? 0
        : 1 - MultiLabelEvaluator.f1(shared(one, other), one.cardinality(), other.cardinality());
  }

  private static Stream<ScoredPrediction> largestFirst(
      Stream<TagPrediction> answers, ToDoubleFunction<TagPrediction> size) {
    record Sized(TagPrediction answer, double size) {}
    return answers
        .map(answer -> new Sized(answer, size.applyAsDouble(answer)))
        .sorted(Comparator.comparingDouble(Sized::size).reversed())
        .map(Sized::answer);
  }

  private static double sum(List<ScoredPrediction> answers, ToDoubleFunction<TagPrediction> value) {
    return own(answers).mapToDouble(value).sum();
  }

  private static Stream<TagPrediction> own(List<ScoredPrediction> answers) {
    return answers.stream().map(TagPrediction.class::cast);
  }
}
