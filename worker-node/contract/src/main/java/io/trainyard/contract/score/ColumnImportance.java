package io.trainyard.contract.score;

/**
 * How much a model relies on a column. Correlated columns share their importance.
 *
 * @param loss how much worse the score gets if the column's cells are shuffled: the lost accuracy
 *     from 0 to 1, or the added error in the unit of the label. Noise can make it negative
 * @param noise a loss within this distance of 0 may be chance
 */
public record ColumnImportance(String column, double loss, double noise) {
  /** Returns whether the loss is too large to be chance. */
  public boolean matters() {
    return loss > noise;
  }
}
