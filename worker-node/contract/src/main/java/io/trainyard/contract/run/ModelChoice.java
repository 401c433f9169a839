package io.trainyard.contract.run;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Why the master has chosen a model type, an encoder or settings, and which settings have no
 * effect.
 *
 * @param reason what it has chosen, why, and about how long encoding takes, in English
 * @param codedReasons the same for other languages, one for each sentence
 */
public record ModelChoice(String reason, List<CodedReason> codedReasons) {
  public ModelChoice {
    codedReasons = List.copyOf(codedReasons);
  }

  /** With the sentences that the catalogue has for these reasons. */
  public static ModelChoice of(List<CodedReason> reasons) {
    return new ModelChoice(
        reasons.stream().map(CodedReason::sentence).collect(Collectors.joining(" ")), reasons);
  }

  /** The encoder that would have given a better model, if the master had no way to its weights. */
  public Optional<String> missedEncoder() {
    return codedReasons.stream().flatMap(ModelChoice::missedEncoder).findFirst();
  }

  private static Stream<String> missedEncoder(CodedReason reason) {
    // Values can be missing: version 0.2.0 gave fewer, and an imported run can have any.
    Stream<String> values = reason.values().stream().map(Object::toString);
    if (reason.code().equals(ReasonCode.CHOSE_WITHOUT_WEIGHTS.name())) {
      return values.skip(2);
    }
    if (reason.code().equals(ReasonCode.FORECASTER_MISSING.name())) {
      return values;
    }
    // In place of the fast encoder, the accurate one is only slower.
    return reason.code().equals(ReasonCode.CHOSE_STORED_ENCODER.name())
            && reason.values().indexOf(Encoder.DINOV2_SMALL.key()) != 0
        ? values.skip(1)
        : Stream.empty();
  }
}
