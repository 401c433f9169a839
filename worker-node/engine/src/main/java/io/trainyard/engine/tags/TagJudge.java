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
import io.trainyard.engine.targets.GuessingBaseline;
import io.trainyard.engine.targets.Judge;
import io.trainyard.engine.targets.JudgedAnswer;
import io.trainyard.engine.targets.Position;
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
record TagJudge(List<String> names, Calibration calibration) implements Judge {

  /** A label is doubtful if the model is so sure of a tag that the item lacks. */
  private static final double DOUBTFUL = 0.97;

  /** A tag of fewer items is missed by chance, or is a slip that the preview has named. */
  private static final int MIN_ITEMS_OF_MISSED_TAG = 5;

  @SuppressWarnings("ArrayRecordComponent") // Answers are never compared.
  record OfTags(Position position, BitSet actual, BitSet given, float[] probabilities)
      implements JudgedAnswer {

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
    public List<Double> answerValues() {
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
  public OfTags judge(Position position, double[] label, float[] outputs) {
    float[] probabilities = calibration.apply(outputs);
    BitSet given = new BitSet();
    for (int tag = 0; tag < outputs.length; tag++) {
      given.set(tag, probabilities[tag] >= calibration.scaleOf(tag).threshold());
    }
    return new OfTags(position, setOf(label), given, probabilities);
  }

  @Override
  public double distance(double[] label, double[] other) {
    return errorOf(setOf(label), setOf(other));
  }

  /** The tags of an item depend on each other, so the variance is that of a ratio over items. */
  @Override
  public Estimate estimate(List<JudgedAnswer> answers, double independentItems) {
    double found = sum(answers, OfTags::found);
    double given = sum(answers, answer -> answer.given().cardinality());
    double actual = sum(answers, answer -> answer.actual().cardinality());
    double f1 = TagEvaluator.f1(found, given, actual);
    double squares = sum(answers, answer -> Math.pow(2 * answer.found() - f1 * answer.size(), 2));
    double trials =
        squares == 0
            ? Math.min(answers.size(), actual)
            : Math.min(given + actual, f1 * (1 - f1) * Math.pow(given + actual, 2) / squares);
    return Estimate.ofAccuracy(
            f1,
            GuessingBaseline.f1(classFigures(answers), answers.size()),
            answers.size(),
            Math.max(1, trials * independentItems / answers.size()))
        .withTags(new TagRates(found / Math.max(1, given), found / Math.max(1, actual)));
  }

  @Override
  public double squaredErrorOfBadItem(double meanError) {
    return 1;
  }

  @Override
  public Gain gainOfMean(Position position, double[] label, List<float[]> members) {
    double error =
        members.stream()
            .mapToDouble(member -> judge(position, label, member).error())
            .average()
            .orElseThrow();
    return new Gain(error - judge(position, label, Vectors.mean(members)).error(), 1);
  }

  /** A tag of nearly all items lifts the baseline, however well the others are told. */
  @Override
  public boolean followsTheLabels(List<JudgedAnswer> answers) {
    return classFigures(answers).stream().anyMatch(tag -> isClearlyTold(tag, answers.size()));
  }

  /** Four deviations, because one of many tags is lucky. */
  private static boolean isClearlyTold(ClassFigures tag, double items) {
    double share = tag.items() / items;
    double variance = tag.predicted() * share * (1 - share) * (1 - tag.predicted() / items);
    return tag.correct() - tag.predicted() * share > 4 * Math.sqrt(variance) + 2;
  }

  @Override
  public Stream<JudgedAnswer> worst(List<JudgedAnswer> answers) {
    return largestFirst(own(answers).filter(answer -> answer.error() > 0), OfTags::distance);
  }

  /** People forget tags far more often than they add wrong ones. */
  @Override
  public Stream<JudgedAnswer> doubtful(List<JudgedAnswer> answers, List<JudgedAnswer> heldOut) {
    return largestFirst(
        own(answers).filter(answer -> answer.confidenceInUnlabelled() >= DOUBTFUL),
        OfTags::confidenceInUnlabelled);
  }

  @Override
  public AssessedItem describe(JudgedAnswer answer, List<AssessedItem.Place> similar) {
    OfTags one = (OfTags) answer;
    return new AssessedItem(
        one.position().place(), textOf(one.actual()), textOf(one.given()), null, similar);
  }

  @Override
  public Optional<Finding> overfitting(Remedy remedy, double learnedError, double heldOutError) {
    return heldOutError - learnedError < MIN_OVERFITTING
        ? Optional.empty()
        : Optional.of(
            FindingCode.OVERFITTING_TAGS.with(
                remedy,
                (int) Math.round(100 * (1 - learnedError)),
                (int) Math.round(100 * (1 - heldOutError))));
  }

  /** The most frequent of the tags that are never found. */
  @Override
  public Optional<Finding> rareLabelMissed(List<JudgedAnswer> answers, Estimate estimate) {
    return classFigures(answers).stream()
        .filter(tag -> tag.correct() == 0 && tag.items() >= MIN_ITEMS_OF_MISSED_TAG)
        .max(Comparator.comparingLong(ClassFigures::items))
        .map(tag -> FindingCode.TAG_MISSED.with(Remedy.addData(), tag.name(), (int) tag.items()));
  }

  @Override
  public List<ClassFigures> classFigures(List<JudgedAnswer> answers) {
    long[] items = new long[names.size()];
    long[] correct = new long[names.size()];
    long[] given = new long[names.size()];
    double[] confidence = new double[names.size()];
    for (OfTags answer : own(answers).toList()) {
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
                        Double.parseDouble(Float.toString(calibration.scaleOf(i).threshold())),
                        given[i] == 0 ? null : confidence[i] / given[i]))
        .toList();
  }

  private String textOf(BitSet tags) {
    return tags.stream().mapToObj(names::get).collect(Collectors.joining(TagLabel.JOINER));
  }

  private static BitSet setOf(double[] label) {
    BitSet tags = new BitSet();
    Tags.own(label).forEach(tags::set);
    return tags;
  }

  private static int shared(BitSet one, BitSet other) {
    return (int) one.stream().filter(other::get).count();
  }

  private static double errorOf(BitSet one, BitSet other) {
    return one.equals(other)
        ? 0
        : 1 - TagEvaluator.f1(shared(one, other), one.cardinality(), other.cardinality());
  }

  private static Stream<JudgedAnswer> largestFirst(
      Stream<OfTags> answers, ToDoubleFunction<OfTags> size) {
    record Sized(OfTags answer, double size) {}
    return answers
        .map(answer -> new Sized(answer, size.applyAsDouble(answer)))
        .sorted(Comparator.comparingDouble(Sized::size).reversed())
        .map(Sized::answer);
  }

  private static double sum(List<JudgedAnswer> answers, ToDoubleFunction<OfTags> value) {
    return own(answers).mapToDouble(value).sum();
  }

  private static Stream<OfTags> own(List<JudgedAnswer> answers) {
    return answers.stream().map(OfTags.class::cast);
  }
}
