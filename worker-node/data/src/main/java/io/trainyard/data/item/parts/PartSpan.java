package io.trainyard.data.item.parts;

/**
 * A stretch of the endless sequence that passes over one part again and again, each time in a new
 * random order.
 *
 * @param from the position in that sequence, which counts the items of all earlier passes
 */
public record PartSpan(int part, long from, int count) {}
