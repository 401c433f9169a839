package io.trainyard.contract.dataset;

/**
 * A column of a table whose cells are sentences.
 *
 * @param name the name of the column; without a header its number, counted from 1
 * @param example the column's value in a row of the training data
 * @param english whether most of its texts are in English
 * @param bytes the room for one of its texts in an item, as UTF-8; a longer text is cut
 * @param meanBytes the mean length of its stored texts, from which the time of encoding follows
 */
public record TextColumn(String name, String example, boolean english, int bytes, int meanBytes) {}
