package io.trainyard.node.worker;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Marks the result of a run for which the master could not get the encoder that it wanted. */
final class WeakerModel {
  private WeakerModel() {}

  static Assessment mark(Assessment assessment, AttemptSpec attempt) {
    return Optional.ofNullable(attempt.spec().choice())
        .map(ModelChoice::codedReasons)
        .orElse(List.of())
        .stream()
        .flatMap(reason -> wantedEncoder(reason).stream())
        .findFirst()
        .map(
            encoder ->
                FindingCode.WEAKER_MODEL.with(
                    Remedy.trainWithEncoder(attempt.datasetId(), encoder), encoder))
        .map(weaker -> assessment.withFindings(before(weaker, assessment.findings())))
        .orElse(assessment);
  }

  private static Optional<String> wantedEncoder(CodedReason reason) {
    List<Object> values = reason.values();
    if (reason.code().equals(ReasonCode.CHOSE_WITHOUT_WEIGHTS.name())) {
      // Runs that version 0.2.0 has queued lack this value.
      return values.stream().skip(2).findFirst().map(Object::toString);
    }
    // In place of the fast encoder, the accurate one is only slower.
    return reason.code().equals(ReasonCode.CHOSE_STORED_ENCODER.name())
            && !values.get(0).equals(Encoder.DINOV2_SMALL.key())
        ? Optional.of(values.get(1).toString())
        : Optional.empty();
  }

  private static List<Finding> before(Finding weaker, List<Finding> others) {
    return Stream.concat(
            Stream.of(weaker),
            others.stream()
                .filter(one -> !one.code().equals(FindingCode.PRETRAINED_WOULD_HELP.name())))
        .limit(Finding.MAX_PER_RUN)
        .toList();
  }
}
