package io.trainyard.node.http.openapi;

import static io.trainyard.contract.error.ErrorCode.CASSANDRA_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.DATASET_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.IDEMPOTENCY_CONFLICT;
import static io.trainyard.contract.error.ErrorCode.ILLEGAL_TRANSITION;
import static io.trainyard.contract.error.ErrorCode.INVALID_HYPERPARAMETER;
import static io.trainyard.contract.error.ErrorCode.IN_USE;
import static io.trainyard.contract.error.ErrorCode.KAFKA_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.OUTCOME_UNKNOWN;
import static io.trainyard.contract.error.ErrorCode.SEARCH_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.UNKNOWN_MODEL_TYPE;
import static io.trainyard.contract.error.ErrorCode.UNSUPPORTED_SHAPE;

import io.trainyard.contract.api.Route;

/** The documentation of the routes for searches. */
final class SearchDocs {
  private static final String SEARCHES = "Searches";
  private static final int ACCEPTED = 202;
  private static final int NO_CONTENT = 204;

  private SearchDocs() {}

  static RouteDoc of(Route route) {
    return switch (route) {
      case SEARCHES ->
          RouteDoc.of(
              SEARCHES, "List searches", "Lists all searches, newest first, without their trials.");
      case SEARCH_SUBMIT ->
          RouteDoc.of(
                  SEARCHES,
                  "Search for good hyperparameters",
                  "Submits a search. Its trials are ordinary runs; the master starts one whenever a"
                      + " worker is free and no other run waits. `space` has the hyperparameters to"
                      + " vary: a range such as `0.0001..0.01`, which is logarithmic if its ends"
                      + " differ by a factor of 10 or more, or options such as `0,0.2,0.5`; options"
                      + " that are lists are separated by a slash, such as `64,32/128`. `run` has"
                      + " what all trials have in common. With `auto` as `model`, the master chooses it as for a run. All trials are checked before the first"
                      + " one starts. Repeating the request with the same `Idempotency-Key` returns"
                      + " the same search.")
              .withStatus(ACCEPTED)
              .withErrors(
                  UNKNOWN_MODEL_TYPE,
                  INVALID_HYPERPARAMETER,
                  UNSUPPORTED_SHAPE,
                  DATASET_NOT_FOUND,
                  IDEMPOTENCY_CONFLICT,
                  CASSANDRA_UNAVAILABLE,
                  KAFKA_UNAVAILABLE,
                  OUTCOME_UNKNOWN);
      case SEARCH ->
          RouteDoc.of(
                  SEARCHES,
                  "Show a search",
                  "Shows a search with all of its trials. `{search}` is the id of the search, a"
                      + " unique prefix of it, or its name, which then means the newest search with"
                      + " this name.")
              .withErrors(SEARCH_NOT_FOUND);
      case SEARCH_REMOVE ->
          RouteDoc.of(
                  SEARCHES,
                  "Remove a search",
                  "Removes a search that has ended, and its trials with their history and models."
                      + " Trials whose model has a label stay as ordinary runs.")
              .withStatus(NO_CONTENT)
              .withErrors(
                  SEARCH_NOT_FOUND, ILLEGAL_TRANSITION, IN_USE, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN);
      case SEARCH_PAUSE ->
          control(
              "Pause a search",
              "Pauses all trials, which save checkpoints, and starts no new ones.");
      case SEARCH_RESUME ->
          control(
              "Resume a search",
              "Continues a paused search. Trials that a user has paused stay paused.");
      default -> control("Cancel a search", "Cancels a search and all trials that have not ended.");
    };
  }

  private static RouteDoc control(String summary, String description) {
    return RouteDoc.of(SEARCHES, summary, description)
        .withStatus(ACCEPTED)
        .withErrors(SEARCH_NOT_FOUND, ILLEGAL_TRANSITION, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN);
  }
}
