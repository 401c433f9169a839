package io.trainyard.desktop.chart;

/**
 * One curve of a chart.
 *
 * @param name translated name
 * @param colour index of its series colour, from 0
 * @param smoothed whether smoothing applies; the raw points are then drawn faintly
 * @param originMillis second 0 of the time axis, in milliseconds since the epoch
 */
public record ChartSeries(
    String name, int colour, CurveData points, boolean smoothed, long originMillis) {}
