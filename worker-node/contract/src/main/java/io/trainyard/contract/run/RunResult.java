package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run that has succeeded.
 *
 * @param modelId id of the model: the SHA-256 of the model file in hex
 * @param modelBytes size of the model file
 * @param parameters number of trainable parameters of the network
 * @param epochs number of completed epochs
 * @param lastIteration last iteration, counted from 1 over all epochs
 * @param trainLoss mean cross-entropy over the last epoch
 * @param validationAccuracy validation accuracy of the model, 0 to 1; null without a validation
 *     split
 * @param testAccuracy fraction of correctly classified test items, 0 to 1; for tags the micro F1
 * @param testLoss mean cross-entropy over the test split
 * @param confusion number of test items as [actual class][predicted class]; empty in lists of runs
 * @param imagesPerSecond trained items per second of training time
 * @param seconds duration of each phase
 * @param workers each change of the number of workers that trained the run together; null if it was
 *     always one
 * @param bestEpoch the epoch after which the network became the model, because it had the best
 *     validation accuracy; null if the model is simply the last network
 * @param validationError mean absolute error on the validation split; null unless the label is a
 *     number
 * @param testErrors set if the label is a number; {@code testAccuracy} is then 0
 * @param estimate the score to expect on new items; null if no item was held out
 * @param findings what holds the model back, the most urgent first; lists of runs have only the one
 *     that trees are missing
 * @param answersId the blob with the held-out answers, by which a later model is compared with this
 *     one; null for forecasts, and for runs that were imported or that an earlier version trained
 * @param computers what each one did, the run's own first; empty if no other offered its help
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunResult(
    String modelId,
    long modelBytes,
    long parameters,
    int epochs,
    long lastIteration,
    double trainLoss,
    @Nullable Double validationAccuracy,
    double testAccuracy,
    double testLoss,
    List<List<Integer>> confusion,
    double imagesPerSecond,
    PhaseTimes seconds,
    @Nullable List<WorkerCountChange> workers,
    @Nullable Integer bestEpoch,
    @Nullable Double validationError,
    @Nullable NumberErrors testErrors,
    @Nullable Estimate estimate,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Finding> findings,
    @Nullable String answersId,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ComputerWork> computers) {

  public RunResult {
    computers = computers == null ? List.of() : List.copyOf(computers);
    findings = findings == null ? List.of() : List.copyOf(findings);
    confusion = confusion.stream().map(List::copyOf).toList();
    workers = workers == null ? null : List.copyOf(workers);
  }

  /** Returns whether the model is not the last network, from which a run can continue, too. */
  public boolean hasOtherLastNetwork() {
    return bestEpoch != null && bestEpoch < epochs;
  }

  /**
   * Estimates how many times as fast the last attempt was as its own computer alone, which would
   * also have needed the time that the others saved. Null if no saving was measured.
   */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public @Nullable Double estimatedSpeedUp() {
    double saved =
        computers.stream()
            .map(ComputerWork::savedSeconds)
            .filter(Objects::nonNull)
            .reduce(0.0, Double::sum);
    double factor = Math.max(0, 1 + saved / seconds.total());
    return saved == 0 || seconds.total() <= 0 ? null : Math.round(100 * factor) / 100.0;
  }

  /** Returns whether the worker could not grow the trees that the settings ask for. */
  public boolean lacksTrees() {
    return findings.stream().anyMatch(RunResult::deniesTrees);
  }

  /** Whether the run was to fine-tune, and has stored the model with the frozen encoder instead. */
  public boolean keptFrozenEncoder() {
    return findings.stream().anyMatch(Finding::rejectsFineTuning);
  }

  private static boolean deniesTrees(Finding finding) {
    return finding.code().equals(FindingCode.WITHOUT_TREES.name());
  }

  /**
   * Returns a copy without the confusion matrix, the points and the findings, which can be large.
   * The finding that trees are missing stays, because lists name the model by it.
   */
  public RunResult withoutConfusion() {
    return with(
        List.of(),
        testErrors == null ? null : testErrors.withoutPoints(),
        estimate,
        findings.stream()
            .filter(finding -> deniesTrees(finding) || finding.rejectsFineTuning())
            .toList(),
        answersId,
        computers);
  }

  public RunResult withAssessment(Assessment assessment) {
    return with(
        confusion, testErrors, assessment.estimate(), assessment.findings(), answersId, computers);
  }

  /** Adds the estimate for a stored threshold. */
  public RunResult withThreshold(Estimate measured) {
    return estimate == null
        ? this
        : with(
            confusion,
            testErrors,
            estimate.withThreshold(measured),
            findings,
            answersId,
            computers);
  }

  public RunResult withAnswers(@Nullable String blobId) {
    return with(confusion, testErrors, estimate, findings, blobId, computers);
  }

  public RunResult withComputers(List<ComputerWork> work) {
    return with(confusion, testErrors, estimate, findings, answersId, work);
  }

  /** A result that was stored without an estimate gets that of its test items. */
  public RunResult withEstimate() {
    if (estimate != null) {
      return this;
    }
    Estimate ofTest = testErrors == null ? Estimate.ofConfusion(confusion) : testErrors.estimate();
    return with(confusion, testErrors, ofTest, findings, answersId, computers);
  }

  private RunResult with(
      List<List<Integer>> matrix,
      @Nullable NumberErrors errors,
      @Nullable Estimate expected,
      List<Finding> found,
      @Nullable String answers,
      List<ComputerWork> work) {
    return new RunResult(
        modelId,
        modelBytes,
        parameters,
        epochs,
        lastIteration,
        trainLoss,
        validationAccuracy,
        testAccuracy,
        testLoss,
        matrix,
        imagesPerSecond,
        seconds,
        workers,
        bestEpoch,
        validationError,
        errors,
        expected,
        found,
        answers,
        work);
  }

  public @Nullable Score validationScore() {
    Score score = Score.of(validationAccuracy, validationError);
    return score == null ? null : score.as(Estimate.shareOf(estimate));
  }

  public Score testScore() {
    return testErrors == null
        ? Estimate.shareOf(estimate).of(testAccuracy)
        : ScoreMetric.ERROR.of(testErrors.error());
  }
}
