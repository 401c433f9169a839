package io.trainyard.client;

import io.trainyard.contract.model.ItemPrediction;

/**
 * The label that a model proposes for an item without one.
 *
 * @param label a class, a number, or tags joined by {@value TagLabel#JOINER}
 */
public record Proposal(ItemPrediction prediction, String label) {}
