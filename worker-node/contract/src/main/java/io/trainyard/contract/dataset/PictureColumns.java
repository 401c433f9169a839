package io.trainyard.contract.dataset;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The columns of the table that held the training pictures, by which new rows are read.
 *
 * @param pictures a column for each pixel, row by row, or the one column that has whole pictures
 * @param rows the height of the pictures in the table; 0 if they were files
 * @param constant by their position, the pixels that were the same in all pictures. A row may leave
 *     them out, as it may for a model of a table
 */
public record PictureColumns(
    String label, List<String> pictures, int rows, Map<Integer, Integer> constant) {
  public PictureColumns {
    pictures = List.copyOf(pictures);
    // The id of a dataset depends on the order of the keys.
    constant = Collections.unmodifiableMap(new TreeMap<>(constant));
  }
}
