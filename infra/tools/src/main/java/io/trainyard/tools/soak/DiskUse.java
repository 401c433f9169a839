package io.trainyard.tools.soak;

/**
 * The size of the cluster's folder at one moment.
 *
 * @param minute minutes since the soak started
 * @param runs number of runs that the cluster had accepted
 */
record DiskUse(double minute, long bytes, int runs) {}
