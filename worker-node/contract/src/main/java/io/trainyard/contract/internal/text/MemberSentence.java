package io.trainyard.contract.internal.text;

import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.MemberScore;
import io.trainyard.contract.score.RoundedEstimate;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/**
 * Says what a model with trees consists of, how much each part counts, and how good it is alone.
 */
public record MemberSentence(Sentences sentences) {
  public static final MemberSentence PLAIN = new MemberSentence(Sentences.PLAIN);

  /** Returns empty for a model without trees. */
  public Optional<String> of(Assessment assessment) {
    Estimate estimate = assessment.estimate();
    if (estimate == null) {
      return Optional.empty();
    }
    List<String> all =
        assessment.members().stream()
            .filter(member -> Double.isFinite(member.value()))
            .flatMap(member -> text(member, estimate.rounded()).stream())
            .toList();
    int last = all.size() - 1;
    if (last < 1) {
      return Optional.empty();
    }
    String first = String.join(", ", all.subList(0, last));
    return Optional.of(
        sentences.get(
            estimate.changed() == null ? "verdict.members" : "verdict.members.changed",
            sentences.get("verdict.members.last", first, all.get(last))));
  }

  /** Words a member's weight and score, with as many digits as the verdict has. */
  private Optional<String> text(MemberScore member, RoundedEstimate estimate) {
    BigDecimal figure =
        BigDecimal.valueOf(member.value() * (estimate.metric().isShare() ? 100 : 1))
            .setScale(estimate.value().scale(), RoundingMode.HALF_UP);
    String score = new VerdictSentences(sentences).score(estimate.metric(), figure);
    String weight = String.format(sentences.locale(), "%.2f", member.weight());
    return sentences.find("verdict.member." + member.member(), weight, score);
  }
}
