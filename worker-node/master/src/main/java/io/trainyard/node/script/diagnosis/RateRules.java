package io.trainyard.node.script.diagnosis;

import static io.trainyard.engine.diagnosis.Thresholds.LARGE_STEP;
import static io.trainyard.engine.diagnosis.Thresholds.LEARNED;
import static io.trainyard.engine.diagnosis.Thresholds.PARTLY_LEARNED;
import static io.trainyard.engine.diagnosis.Thresholds.UNUSUAL_RATE;
import static io.trainyard.engine.diagnosis.Thresholds.rounded;

import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.engine.diagnosis.LayerEvidence;
import io.trainyard.engine.diagnosis.LayerEvidence.Figure;
import java.math.BigDecimal;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The rules for the learning rate of a script. Only Adam and its relatives have a usual rate, so
 * the evidence is the size of the steps.
 */
record RateRules(ScriptEvidence evidence, LossLevel level, LayerEvidence figures) {
  private static final Pattern ADAPTIVE = Pattern.compile("(?i)adam|rmsprop");
  private static final double USUAL_ADAPTIVE_RATE = 1e-3;

  /** The advised rate of another optimizer gives this update ratio. */
  private static final double ADVISED_STEP = 3e-3;

  /** No healthy training replaces half of its median layer in one step. */
  private static final double HUGE_STEP = 0.5;

  /** Usual schedules reach this share of their highest rate only near their end. */
  private static final double DECAYED = 1e-3;

  /** As Transformers, Lightning's LearningRateMonitor and most people name it. */
  private static final Pattern RATE_NAME = Pattern.compile("(?i)(.*/)?(lr|learning_rate)(-.*)?");

  /**
   * The first steps of Adam are large at any rate, so its rate must be unusual, too.
   *
   * @param harmed whether the loss has diverged or units have died
   */
  Optional<Finding> tooHigh(boolean harmed) {
    return figures
        .largestStep()
        .filter(step -> step.value() >= LARGE_STEP)
        .filter(step ->
            harmed
                || level.staysAbove(step.value() >= HUGE_STEP ? PARTLY_LEARNED : LossLevel.STUCK))
        .flatMap(step ->
            finding(
                FindingCode.SCRIPT_RATE_TOO_HIGH,
                step,
                rate -> rate >= UNUSUAL_RATE * USUAL_ADAPTIVE_RATE));
  }

  /** Adam's steps do not shrink with the gradient, so a stuck network needs less to blame it. */
  Optional<Finding> tooLow() {
    boolean stuck = isAdaptive() && level.staysAbove(LossLevel.STUCK);
    return figures
        .typicalStep()
        .filter(step -> level.staysAbove(LossLevel.POOR) && !isWarmingUp())
        .filter(
            step -> step.value() < (stuck ? UNUSUAL_RATE : 1) * LayerStatistics.LOWEST_USUAL_UPDATE)
        .flatMap(step ->
            finding(
                FindingCode.SCRIPT_RATE_TOO_LOW,
                step,
                rate -> UNUSUAL_RATE * rate <= USUAL_ADAPTIVE_RATE));
  }

  /** A warmup that has lasted until the end was too long. */
  boolean isWarmingUp() {
    List<Double> rates = List.copyOf(rates().values());
    return !evidence.ended() && rates.size() > 1 && rates.getLast() > rates.get(rates.size() - 2);
  }

  /** The rate must have been negligible for at least half of the training so far. */
  Optional<Finding> decayed() {
    NavigableMap<Long, Double> rates = rates();
    double highest = rates.values().stream().reduce(0.0, Math::max);
    return rates.descendingMap().entrySet().stream()
        .takeWhile(it -> it.getValue() < DECAYED * highest)
        .reduce((later, earlier) -> earlier)
        .filter(since ->
            since.getKey() - rates.firstKey() <= rates.lastKey() - since.getKey()
                && level.staysAbove(LEARNED))
        .map(since ->
            FindingCode.SCRIPT_RATE_DECAYED.with(
                Remedy.none(), since.getKey(), rounded(since.getValue()), rounded(highest)));
  }

  private NavigableMap<Long, Double> rates() {
    NavigableMap<Long, Double> rates = new TreeMap<>();
    evidence
        .measurements()
        .forEach(it ->
            Optional.ofNullable(it.learningRate())
                .ifPresent(rate -> rates.put(it.iteration(), rate)));
    evidence.series().curves().stream()
        .filter(it -> RATE_NAME.matcher(it.name()).matches())
        .findFirst()
        .filter(any -> rates.isEmpty())
        .ifPresent(it ->
            IntStream.range(0, it.steps().size())
                .forEach(i -> rates.put(it.steps().get(i), it.values().get(i))));
    rates.values().removeIf(rate -> !Double.isFinite(rate));
    return rates;
  }

  private boolean isAdaptive() {
    return evidence
        .latest()
        .map(it -> it.step().optimizer())
        .filter(ADAPTIVE.asPredicate())
        .isPresent();
  }

  private Optional<Finding> finding(
      FindingCode code, Figure step, Predicate<Double> unusualForAdam) {
    return Optional.ofNullable(rates().get((long) step.iteration()))
        .filter(rate -> !isAdaptive() || unusualForAdam.test(rate))
        .map(rate ->
            code.with(
                Remedy.none(),
                step.iteration(),
                step.layer(),
                rounded(step.value()),
                rate,
                advised(rate, step.value())));
  }

  /**
   * Returns Python's text of a power of ten, for every language. Once a network diverges or stands
   * still, its steps are no longer in proportion to the rate, so the change is limited.
   */
  private String advised(double rate, double step) {
    double factor = Math.max(1e-2, Math.min(1e4, ADVISED_STEP / step));
    double better = isAdaptive() || rate <= 0 ? USUAL_ADAPTIVE_RATE : Math.min(1, rate * factor);
    return BigDecimal.ONE
        .scaleByPowerOfTen((int) Math.round(Math.log10(Math.max(1e-12, better))))
        .toPlainString();
  }
}
