package io.trainyard.node.http.openapi;

import static io.trainyard.contract.error.ErrorCode.CASSANDRA_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.DATASET_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.ILLEGAL_TRANSITION;
import static io.trainyard.contract.error.ErrorCode.INSUFFICIENT_STORAGE;
import static io.trainyard.contract.error.ErrorCode.INVALID_DATASET;
import static io.trainyard.contract.error.ErrorCode.INVALID_EXPORT;
import static io.trainyard.contract.error.ErrorCode.KAFKA_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.MODEL_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.OUTCOME_UNKNOWN;
import static io.trainyard.contract.error.ErrorCode.RUN_NOT_FOUND;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Route;
import io.trainyard.node.http.openapi.RouteDoc.Parameter;

/** The documentation of exports and imports. */
final class TransferDocs {
  private static final String TRANSFER = "Export and import";

  private TransferDocs() {}

  static RouteDoc of(Route route) {
    return route == Route.EXPORT ? export() : imports();
  }

  private static RouteDoc export() {
    return RouteDoc.of(
            TRANSFER,
            "Export runs, models and datasets",
            "Downloads a zip file that another cluster can import. It contains ended runs with"
                + " their history and model, and datasets. The file is created while it is sent. An"
                + " incomplete file lacks its index, `trainyard.json`, and is rejected by the"
                + " import.")
        .withQuery(
            new Parameter(
                "run", "The id or name of a run; may be repeated.", Parameter.STRING_LIST),
            new Parameter(
                "model",
                "A run's id, a label, a model's id, or a unique prefix of an id; the run that"
                    + " trained the model is exported too. May be repeated.",
                Parameter.STRING_LIST),
            new Parameter(
                "dataset", "The name or id of a dataset; may be repeated.", Parameter.STRING_LIST),
            new Parameter(
                "withDatasets",
                "Whether to export the datasets of the runs too.",
                "{\"type\":\"boolean\",\"default\":false}"))
        .withErrors(
            RUN_NOT_FOUND,
            MODEL_NOT_FOUND,
            DATASET_NOT_FOUND,
            ILLEGAL_TRANSITION,
            CASSANDRA_UNAVAILABLE);
  }

  private static RouteDoc imports() {
    return RouteDoc.of(
            TRANSFER,
            "Import an export",
            "Imports runs, models and datasets. The whole file is read, and every hash, model and"
                + " item is checked, before anything is stored. Existing data stays unchanged, so"
                + " importing a file again has no effect.")
        .withErrors(
            INVALID_EXPORT,
            INVALID_DATASET,
            KAFKA_UNAVAILABLE,
            CASSANDRA_UNAVAILABLE,
            OUTCOME_UNKNOWN,
            INSUFFICIENT_STORAGE);
  }

  /** The request body of an import. */
  static ObjectNode requestBody() {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("required", true);
    ObjectNode schema =
        body.putObject("content").putObject("multipart/form-data").putObject("schema");
    schema.put("type", "object");
    schema.putArray("required").add("export");
    schema
        .putObject("properties")
        .putObject("export")
        .put("type", "string")
        .put("contentMediaType", "application/zip")
        .put("description", "A file from the export route.");
    return body;
  }
}
