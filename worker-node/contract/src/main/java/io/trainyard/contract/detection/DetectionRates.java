package io.trainyard.contract.detection;

/**
 * How well a model finds objects. An object counts as found if a box of its class overlaps it with
 * an IoU of at least 0.5.
 *
 * @param map50to95 the mean average precision over the IoU thresholds from 0.5 to 0.95, as COCO
 *     defines it
 * @param threshold the lowest probability of the boxes that the other figures count
 * @param objects how many objects the pictures have
 * @param found how many of them were found
 * @param invented how many boxes were false positives
 * @param recallLow with {@code recallHigh} the 95 % interval of the share of objects that are found
 */
public record DetectionRates(
    double map50to95,
    double threshold,
    long objects,
    long found,
    long invented,
    double recallLow,
    double recallHigh) {
  public double recall() {
    return objects == 0 ? 0 : (double) found / objects;
  }
}
