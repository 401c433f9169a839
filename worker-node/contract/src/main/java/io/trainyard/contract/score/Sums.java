package io.trainyard.contract.score;

import java.util.Objects;

/**
 * What the answers for a skewed amount stand for, and so whether they can be added up.
 *
 * @param answer {@value #TYPICAL}: true values are about as often above as below; or {@value
 *     #EXPECTED}: the mean of such items
 * @param share the sum of the held-out answers over the true total
 * @param beatsGuessing whether expected values have a clearly lower deviance than the mean of all
 */
public record Sums(String answer, double share, boolean beatsGuessing) {
  public static final String TYPICAL = "typical";
  public static final String EXPECTED = "expected";

  public Sums {
    Objects.requireNonNull(answer);
  }

  public boolean addUp() {
    return answer.equals(EXPECTED);
  }
}
