package io.trainyard.contract.internal.facts;

/**
 * One fact of a run, in words. It can contain text from users, so a client must escape it.
 *
 * @param value a text that may have several lines
 */
public record Fact(String label, String value) {}
