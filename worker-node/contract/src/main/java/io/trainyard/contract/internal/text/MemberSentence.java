package io.trainyard.contract.internal.text;

import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.MemberScore;
import io.trainyard.contract.score.RoundedEstimate;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says how good the network and the trees of a model are alone. */
public record MemberSentence(Sentences sentences, Locale locale) {
  public static final MemberSentence PLAIN = new MemberSentence(Sentences.PLAIN, Locale.US);

  /** Empty for a model without trees. */
  public Optional<String> of(Assessment assessment) {
    Estimate estimate = assessment.estimate();
    if (estimate == null || assessment.members().isEmpty()) {
      return Optional.empty();
    }
    String all =
        assessment.members().stream()
            .filter(member -> Double.isFinite(member.value()))
            .flatMap(member -> text(member, estimate.rounded()).stream())
            .collect(Collectors.joining(", "));
    return Optional.of(sentences.get("verdict.members", all));
  }

  /** With the digits of the verdict. */
  private Optional<String> text(MemberScore member, RoundedEstimate estimate) {
    BigDecimal figure =
        BigDecimal.valueOf(member.value() * (estimate.metric().isShare() ? 100 : 1))
            .setScale(estimate.value().scale(), RoundingMode.HALF_UP);
    String score =
        sentences.get(
            "verdict.bar." + estimate.metric().word(), RoundedEstimate.text(figure, locale));
    return sentences.find("verdict.member." + member.member(), score);
  }
}
