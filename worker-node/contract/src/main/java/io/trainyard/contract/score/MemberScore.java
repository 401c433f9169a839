package io.trainyard.contract.score;

/**
 * How good one member of a model is alone, on the items and in the metric of the estimate.
 *
 * @param member {@value #NETWORK}, {@code boosted} or {@code forest}
 * @param weight how much it counts in the model, from 0 to 1
 */
public record MemberScore(String member, double value, double weight) {
  public static final String NETWORK = "network";
}
