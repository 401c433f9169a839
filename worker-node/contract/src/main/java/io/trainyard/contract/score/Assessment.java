package io.trainyard.contract.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.forecast.SeriesScore;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.run.RunResult;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How good a model is and why it errs, judged by its predictions for held-out items. What does not
 * apply to a model, or was not stored with it, is empty or null.
 *
 * @param estimate null if no item was held out
 * @param classes in the order of the dataset
 * @param curve only for two classes
 * @param points true and predicted numbers of some items
 * @param importance the columns of a table, the most important first
 * @param mistakes the worst first
 * @param doubtfulLabels items whose label may be wrong, the most doubtful first
 * @param columns names for the values of the items; empty for pictures
 * @param verdict the estimate in English, after the findings that lead it; only in REST answers
 * @param confusion of the items of the estimate
 * @param members the network and each kind of trees alone; empty for a model without trees
 * @param forecasts some series of a forecast to draw, the largest first
 * @param series those that the backtests of a forecast have judged, the worst first
 * @param atThreshold all this for the stored threshold; only in REST answers, and if there is one
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Assessment(
    @Nullable Estimate estimate,
    List<Finding> findings,
    List<ClassFigures> classes,
    @Nullable ThresholdCurve curve,
    List<NumberErrors.Point> points,
    List<ColumnImportance> importance,
    ItemPage mistakes,
    ItemPage doubtfulLabels,
    List<String> columns,
    @Nullable String verdict,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ConfusionCell> confusion,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MemberScore> members,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ForecastChart> forecasts,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SeriesScore> series,
    @Nullable Assessment atThreshold) {

  /** How many items of each list an answer has unless the request says otherwise. */
  public static final int DEFAULT_ITEMS = 12;

  public static final int MAX_ITEMS = 50;

  public Assessment {
    Objects.requireNonNull(mistakes);
    Objects.requireNonNull(doubtfulLabels);
    findings = List.copyOf(findings);
    classes = List.copyOf(classes);
    points = List.copyOf(points);
    importance = List.copyOf(importance);
    columns = List.copyOf(columns);
    confusion = confusion == null ? List.of() : List.copyOf(confusion);
    members = members == null ? List.of() : List.copyOf(members);
    forecasts = forecasts == null ? List.of() : List.copyOf(forecasts);
    series = series == null ? List.of() : List.copyOf(series);
  }

  /** An assessment without a verdict and a confusion matrix. */
  public static Assessment withoutVerdict(
      @Nullable Estimate estimate,
      List<Finding> findings,
      List<ClassFigures> classes,
      @Nullable ThresholdCurve curve,
      List<NumberErrors.Point> points,
      List<ColumnImportance> importance,
      ItemPage mistakes,
      ItemPage doubtfulLabels,
      List<String> columns) {
    return new Assessment(
        estimate,
        findings,
        classes,
        curve,
        points,
        importance,
        mistakes,
        doubtfulLabels,
        columns,
        null,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        null);
  }

  /** The assessment of a forecast, which has no single items. */
  public static Assessment ofForecast(
      @Nullable Estimate estimate,
      List<Finding> findings,
      List<MemberScore> members,
      List<ForecastChart> charts) {
    return ofForecast(estimate, findings, members, charts, List.of());
  }

  /** The same with the figures of single series. */
  public static Assessment ofForecast(
      @Nullable Estimate estimate,
      List<Finding> findings,
      List<MemberScore> members,
      List<ForecastChart> charts,
      List<SeriesScore> series) {
    return new Assessment(
        estimate,
        findings,
        List.of(),
        null,
        List.of(),
        List.of(),
        ItemPage.EMPTY,
        ItemPage.EMPTY,
        List.of(),
        null,
        List.of(),
        members,
        charts,
        series,
        null);
  }

  /**
   * What the result of a run alone tells.
   *
   * @param classNames may be empty
   */
  public static Assessment of(RunResult result, List<String> classNames) {
    NumberErrors errors = result.testErrors();
    return Assessment.withoutVerdict(
        result.withEstimate().estimate(),
        result.findings(),
        ClassAccuracy.of(result, classNames).stream().map(ClassFigures::of).toList(),
        null,
        errors == null ? List.of() : errors.points(),
        List.of(),
        ItemPage.EMPTY,
        ItemPage.EMPTY,
        List.of());
  }

  /**
   * The items of the estimate as [actual class][predicted class]. Empty if there are no cells, or
   * if those of an imported file do not fit the classes.
   */
  public Optional<List<List<Integer>>> confusionMatrix() {
    return !confusion.isEmpty() && confusion.stream().allMatch(cell -> cell.fits(classes.size()))
        ? Optional.of(ConfusionCell.matrix(confusion, classes.size()))
        : Optional.empty();
  }

  /** Adds the assessment for a stored threshold, which the other {@code with} methods drop. */
  public Assessment withThreshold(Assessment measured) {
    return new Assessment(
        estimate,
        findings,
        classes,
        curve,
        points,
        importance,
        mistakes,
        doubtfulLabels,
        columns,
        verdict,
        confusion,
        members,
        forecasts,
        series,
        measured);
  }

  /** Returns the assessment to show, which is that of the stored threshold if there is one. */
  public Assessment current() {
    return atThreshold == null ? this : atThreshold;
  }

  /** Adds a caveat to the estimate, unless that already does not hold. */
  public Assessment withCaveat(@Nullable Caveat caveat) {
    return caveat == null || estimate == null || !estimate.holds()
        ? this
        : with(
            estimate.withCaveat(caveat), findings, points, mistakes, doubtfulLabels, columns, null);
  }

  public Assessment withFindings(List<Finding> found) {
    return with(estimate, found, points, mistakes, doubtfulLabels, columns, null);
  }

  /** Adds the verdict, which the other {@code with} methods drop. */
  public Assessment withVerdict() {
    if (estimate == null) {
      return this;
    }
    String words =
        findings.stream()
                .filter(Finding::leadsTheVerdict)
                .map(first -> first.text() + " ")
                .collect(Collectors.joining())
            + estimate.sentence();
    return with(estimate, findings, points, mistakes, doubtfulLabels, columns, words);
  }

  /** The figures without the true and predicted values of single items. */
  public Assessment withoutItems() {
    return with(estimate, findings, List.of(), ItemPage.EMPTY, ItemPage.EMPTY, columns, null);
  }

  public Assessment withItems(ItemPage worst, ItemPage doubtful, List<String> names) {
    return with(estimate, findings, points, worst, doubtful, names, null);
  }

  private Assessment with(
      @Nullable Estimate expected,
      List<Finding> found,
      List<NumberErrors.Point> drawn,
      ItemPage worst,
      ItemPage doubtful,
      List<String> names,
      @Nullable String words) {
    return new Assessment(
        expected,
        found,
        classes,
        curve,
        drawn,
        importance,
        worst,
        doubtful,
        names,
        words,
        confusion,
        members,
        forecasts,
        series,
        null);
  }
}
