package io.trainyard.contract.run;

/**
 * A change of the number of workers that train a run together.
 *
 * @param iteration the first iteration with this number, counted from 1 over all epochs
 */
public record WorkerCountChange(long iteration, int workers) {}
