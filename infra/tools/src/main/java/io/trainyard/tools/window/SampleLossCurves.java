package io.trainyard.tools.window;

/**
 * Curves that look like losses; the same in every measurement. Immutable.
 *
 * @param series number of curves
 * @param points points of each curve
 */
record SampleLossCurves(int series, int points) {

  /** The value of a curve at an iteration, from 1 on. */
  double value(int curve, long iteration) {
    // The noise is a hash of both numbers. It needs no state, so any thread can compute any point.
    long hash = (iteration * 0x9E3779B97F4A7C15L) ^ (curve * 0xC2B2AE3D27D4EB4FL);
    double noise = ((hash ^ (hash >>> 29)) & 0xFFFF) / 65_536.0;
    return 2.3 * Math.exp(-4.0 * iteration / points) + 0.05 * (curve + 1) + 0.2 * noise;
  }
}
