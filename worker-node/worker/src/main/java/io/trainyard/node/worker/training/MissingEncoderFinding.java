package io.trainyard.node.worker.training;

import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.node.worker.AttemptSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds a finding to the result of a run for which the master could not get the encoder that it had
 * chosen.
 */
final class MissingEncoderFinding {
  private MissingEncoderFinding() {}

  static Assessment mark(Assessment assessment, AttemptSpec attempt) {
    return Optional.ofNullable(attempt.training().choice())
        .flatMap(ModelChoice::missedEncoder)
        .map(
            encoder ->
                FindingCode.WEAKER_MODEL.with(
                    Remedy.trainWithEncoder(attempt.datasetId(), encoder), encoder))
        .map(weaker -> assessment.withFindings(putFirst(weaker, assessment.findings())))
        .orElse(assessment);
  }

  private static List<Finding> putFirst(Finding weaker, List<Finding> others) {
    return Stream.concat(
            Stream.of(weaker),
            others.stream()
                .filter(
                    finding -> !finding.code().equals(FindingCode.PRETRAINED_WOULD_HELP.name())))
        .limit(Finding.MAX_PER_RUN)
        .toList();
  }
}
