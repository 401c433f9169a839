package io.trainyard.node.service;

import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.score.SimilarPictures;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Tells how good models are and why they err. Blocking; failures are TrainyardExceptions. */
public interface Assessments {

  /**
   * Returns the assessment with a page of its two lists of items.
   *
   * @param model a run's id or name, a label, a model's id, or a unique prefix of an id
   * @param limit maximum number of mistakes, and of doubtful labels
   * @param offset number of items to skip in both lists
   */
  Assessment assessment(String model, int limit, int offset) throws IOException;

  /** A part of a list of items; a brief one has only their labels and answers. */
  record Page(int offset, int limit, boolean brief) {}

  /** The items of a dataset, which is given by its id, with the answers of the filter's model. */
  ItemList items(String dataset, ItemFilter filter, Page page) throws IOException;

  /** Adds the pictures to their positions. */
  SimilarPictures withPictures(SimilarPictures positions);

  /**
   * Returns whether a model is better than an earlier one.
   *
   * @param since null for the model of an earlier version that it comes from, or else the newest
   */
  Improvement improvement(String model, @Nullable String since) throws IOException;

  /** Returns what a run has changed and whether that helped. Takes its id, a prefix or its name. */
  RunChanges changes(String run) throws IOException;
}
