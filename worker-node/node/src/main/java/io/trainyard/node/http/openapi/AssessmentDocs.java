package io.trainyard.node.http.openapi;

import static io.trainyard.contract.error.ErrorCode.CASSANDRA_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.DATASET_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.INVALID_ITEM;
import static io.trainyard.contract.error.ErrorCode.MODEL_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.MODEL_TOO_LARGE;
import static io.trainyard.contract.error.ErrorCode.RUN_NOT_FOUND;

import io.trainyard.contract.score.Assessment;

/** The documentation of the routes that explain a model. */
final class AssessmentDocs {

  private AssessmentDocs() {}

  static RouteDoc report() {
    return RouteDoc.of(
            "Runs",
            "Download the report of a run",
            "Returns one HTML file that needs no network, with the assessment of the model, the settings and the learning curves. It contains items of the data: the worst mistakes and those with doubtful labels. The run must have succeeded.")
        .withErrors(RUN_NOT_FOUND, MODEL_NOT_FOUND, CASSANDRA_UNAVAILABLE);
  }

  static RouteDoc similar() {
    return RouteDoc.of(
            "Models",
            "Find similar training pictures",
            "Takes a picture like the route for one prediction, and returns the three training pictures whose embeddings are nearest. A model without an encoder for pictures has none.")
        .withErrors(
            MODEL_NOT_FOUND,
            DATASET_NOT_FOUND,
            INVALID_ITEM,
            MODEL_TOO_LARGE,
            CASSANDRA_UNAVAILABLE);
  }

  static RouteDoc assessment() {
    return RouteDoc.of(
            "Models",
            "Show how good a model is and why it errs",
            "Shows the score to expect on new items, findings with remedies, precision and recall of each class, the curves for two classes, the importance of columns, the worst mistakes and doubtful labels. A model that was stored without an assessment has what its test results tell. `model` is the run's id or name, a label, the model's id, or a unique prefix of an id.")
        .withQuery(
            RouteDocs.intParameter(
                "limit",
                "Maximum number of mistakes, and of doubtful labels.",
                Assessment.DEFAULT_ITEMS,
                0,
                Assessment.MAX_ITEMS),
            RouteDocs.intParameter(
                "offset", "Number of items to skip in both lists.", 0, 0, Integer.MAX_VALUE))
        .withErrors(MODEL_NOT_FOUND, CASSANDRA_UNAVAILABLE);
  }
}
