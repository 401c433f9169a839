package io.trainyard.node.service;

import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchList;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchView;
import org.jspecify.annotations.Nullable;

/**
 * The searches for hyperparameters. A reference is the id of a search, a unique prefix of it, or
 * its name. Blocking; failures are TrainyardExceptions.
 */
public interface Searches {

  /**
   * Submits a search after checking each of its trials.
   *
   * @param idempotencyKey the same key and request always return the same search; null for a new
   *     search each time
   */
  SearchView submit(
      SearchRequest request, @Nullable String idempotencyKey, @Nullable String submittedBy);

  /** Returns all searches, newest first, without their trials. */
  SearchList list();

  SearchView find(String search);

  /** Pauses, resumes or cancels a search; 409 if its state does not allow it. */
  SearchView control(String search, SearchAction action);

  /**
   * Removes a search that has ended, and its trials with their models. Trials whose model has a
   * label stay as ordinary runs.
   */
  void remove(String search);
}
