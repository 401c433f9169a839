package io.trainyard.peer;

/**
 * The result of a training, as {@code trainyard bench --peer} reads it.
 *
 * @param version of PyTorch
 * @param threads with which it learned
 * @param imagesPerSecond of the fastest epoch
 * @param accuracy share of correctly classified test items, 0 to 1
 */
record PeerResult(String version, int threads, double imagesPerSecond, double accuracy) {}
