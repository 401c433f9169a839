package io.trainyard.node.worker.training;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Caveat;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.Score;
import io.trainyard.engine.assessment.KnownLeaks;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.train.BestEpoch;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the model of a finished training and creates the run's result. It blocks until the model
 * is stored.
 */
record ModelSaver(VerifiedBlobs blobs, ModelAssessor assessor) {
  private static final double NANOS_PER_SECOND = 1e9;

  /** Stores a blob and checks what has been stored. */
  @FunctionalInterface
  interface VerifiedBlobs {
    BlobRecord put(BlobKind kind, BlobContent content, Map<String, String> attributes);
  }

  /**
   * A model that is to be assessed and stored.
   *
   * @param job provides the items in the form in which the model's networks receive them
   * @param choiceSeconds the time spent on choosing this model, which counts as testing
   * @param completion adds to the assessment what only the run knows
   */
  record Candidate(
      TrainedModel model,
      TrainingJob job,
      TrainingOutcome.Finished finished,
      KnownPredictions helperPredictions,
      double choiceSeconds,
      UnaryOperator<Assessment> completion) {}

  static ModelProvenance provenance(ModelProvenance submitted, TrainingOutcome.Finished finished) {
    return submitted
        .withProgress(
            finished.hyperparameters(), finished.epochs(), Math.toIntExact(finished.iteration()))
        .withMargin(finished.margin());
  }

  /** Assesses and stores the model, and retries while the store is unavailable. */
  RunResult save(
      AttemptSpec attemptSpec, Candidate candidate, double loadSeconds, TrainingControl control)
      throws IOException {
    long start = System.nanoTime();
    ModelProvenance provenance = candidate.model().provenance();
    KnownLeaks leaks = assessor.labels().leaks();
    Optional<TrainingOutcome.Finished> honest =
        leaks.withoutLearnedItems(candidate.job(), candidate.finished());
    TrainingOutcome.Finished finished = honest.orElse(candidate.finished());
    Caveat caveat = leaks.caveat(honest.isPresent());
    ModelAssessor.Assessed assessed =
        assessor.assess(candidate.model(), candidate.job(), finished, control::stepWhileSaving);
    boolean backtested = provenance.kind().wholeTablePredictor().isPresent();
    double backtestSeconds = backtested ? (System.nanoTime() - start) / NANOS_PER_SECOND : 0;
    Optional<Assessment> assessment = assessed.assessment().map(found -> found.withCaveat(caveat));
    TrainedModel modelWithAssessment =
        assessment
            .map(found -> ModelAssessor.attach(assessed.model(), found))
            .orElse(assessed.model());
    Map<String, String> attributes =
        Map.of("run", attemptSpec.runId(), "attempt", Integer.toString(attemptSpec.attempt()));
    BlobRecord model =
        control.retryUntilImmediateStop(() ->
            blobs.put(
                BlobKind.MODEL, out -> ModelFile.write(modelWithAssessment, out), attributes));
    String answersId =
        assessed.answers().isEmpty()
            ? null
            : storeAnswers(assessed.answers().get().bytes(), attributes, control);
    double saveSeconds = (System.nanoTime() - start) / NANOS_PER_SECOND;
    PhaseTimes times = finished.phaseTimes();
    PhaseTimes seconds =
        new PhaseTimes(
            loadSeconds + times.load(),
            times.train(),
            times.validate(),
            times.test() + (candidate.choiceSeconds() + backtestSeconds),
            saveSeconds - backtestSeconds);
    RunResult result = result(model, finished, assessed, seconds);
    Assessment baseAssessment =
        assessment.orElseGet(() -> Assessment.of(result, provenance.labels()).withCaveat(caveat));
    Assessment marked =
        markMissingEncoder(candidate.completion().apply(baseAssessment), attemptSpec);
    return result
        .withAssessment(markNoBetterEpoch(marked, attemptSpec.startFrom(), finished.newestEpoch()))
        .withAnswers(answersId);
  }

  /** Stores the held-out predictions as a separate blob, which has the kind MANIFEST. */
  private String storeAnswers(
      byte[] answers, Map<String, String> attributes, TrainingControl control) {
    return control
        .retryUntilImmediateStop(
            () -> blobs.put(BlobKind.MANIFEST, out -> out.write(answers), attributes))
        .id();
  }

  private static RunResult result(
      BlobRecord model,
      TrainingOutcome.Finished finished,
      ModelAssessor.Assessed assessed,
      PhaseTimes seconds) {
    return new RunResult(
        model.id(),
        model.rawBytes(),
        finished.network().parameterCount(),
        finished.epochs(),
        finished.iteration(),
        finished.trainLoss(),
        Score.accuracyOf(finished.validationScore()),
        assessed.testScore().accuracyOrZero(),
        finished.test().loss(),
        finished.test().confusion(),
        finished.itemsPerSecond(),
        seconds,
        finished.workers().isEmpty() ? null : finished.workers(),
        finished.best().map(BestEpoch::epoch).orElse(null),
        Score.errorOf(finished.validationScore()),
        assessed.testErrors(),
        /* estimate= */ null,
        /* findings= */ List.of(),
        null,
        List.of());
  }

  /** Adds a finding if the master could not get the encoder that it had chosen. */
  static Assessment markMissingEncoder(Assessment assessment, AttemptSpec attempt) {
    String superseded = FindingCode.PRETRAINED_WOULD_HELP.name();
    return Optional.ofNullable(attempt.training().choice())
        .flatMap(ModelChoice::missedEncoder)
        .map(encoder ->
            FindingCode.WEAKER_MODEL.with(
                Remedy.trainWithEncoder(attempt.datasetId(), encoder), encoder))
        .map(weaker -> putFirst(weaker, assessment, other -> other.code().equals(superseded)))
        .orElse(assessment);
  }

  /** Puts a finding first, and drops those that it makes obsolete. */
  private static Assessment putFirst(
      Finding first, Assessment assessment, Predicate<Finding> obsolete) {
    Stream<Finding> others = assessment.findings().stream().filter(obsolete.negate());
    return assessment.withFindings(
        Stream.concat(Stream.of(first), others).limit(Finding.MAX_PER_RUN).toList());
  }

  /**
   * Adds a finding if no epoch of a continued run beat the network that it started from.
   *
   * @param start null unless the run continues another one
   * @param newestEpoch the last epoch that has changed the model
   */
  static Assessment markNoBetterEpoch(
      Assessment assessment, @Nullable Checkpoint start, int newestEpoch) {
    if (start == null || newestEpoch >= firstNewEpoch(start)) {
      return assessment;
    }
    Finding finding = FindingCode.NO_BETTER_EPOCH.with(Remedy.none());
    return putFirst(finding, assessment, other -> other.remedy().action().equals(Remedy.CONTINUE));
  }

  /**
   * A checkpoint without a validation score lies within an epoch, which the continued run
   * completes.
   */
  private static int firstNewEpoch(Checkpoint start) {
    return start.validationScore() == null ? start.epoch() : start.epoch() + 1;
  }
}
