package io.trainyard.contract.telemetry;

/**
 * One run's curve in the range that was asked for, with one neighbour beyond each end. For the step
 * and the time, x ascends and the last of repeats wins; for a metric, the order is the logged one.
 *
 * @param values logged values; if not all fit, the lowest and highest of each group of neighbours
 * @param means for each value, the mean of its group, for smoothing
 * @param minX of the whole curve, as are {@code maxX} and {@code count}
 * @param exact whether no value in the range was left out
 */
@SuppressWarnings("ArrayRecordComponent") // never compared; boxed values would be slow
public record SeriesValues(
    String runId,
    double[] x,
    double[] values,
    double[] means,
    double minX,
    double maxX,
    long count,
    boolean exact) {}
