package io.trainyard.contract.telemetry;

/**
 * What a list of runs knows about one curve.
 *
 * @param count how many values the curve has
 * @param last the value that was logged last
 * @param lowest of the finite values; NaN if there is none
 * @param highest of the finite values; NaN if there is none
 */
public record MetricRange(long count, double last, double lowest, double highest) {}
