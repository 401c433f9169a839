package io.trainyard.contract.telemetry;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;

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
    @JsonSerialize(using = PackedNumbers.Writer.class)
        @JsonDeserialize(using = PackedNumbers.Reader.class)
        double[] x,
    @JsonSerialize(using = PackedNumbers.Writer.class)
        @JsonDeserialize(using = PackedNumbers.Reader.class)
        double[] values,
    @JsonSerialize(using = PackedNumbers.Writer.class)
        @JsonDeserialize(using = PackedNumbers.Reader.class)
        double[] means,
    double minX,
    double maxX,
    long count,
    boolean exact) {}
