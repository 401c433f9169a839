package io.trainyard.node.http.openapi;

import static io.trainyard.contract.error.ErrorCode.BODY_TOO_LARGE;
import static io.trainyard.contract.error.ErrorCode.CASSANDRA_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.INSUFFICIENT_STORAGE;
import static io.trainyard.contract.error.ErrorCode.NOT_READY;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Route;

/** The documentation of the routes for pretrained encoders. */
final class EncoderDocs {
  static final String FILE_TYPE = "application/octet-stream";

  private static final String ENCODERS = "Encoders";
  private static final int ACCEPTED = 202;

  private EncoderDocs() {}

  static RouteDoc of(Route route) {
    return switch (route) {
      case ENCODERS ->
          RouteDoc.of(
                  ENCODERS,
                  "List the encoders",
                  "Lists the pretrained encoders with their size, their licence and whether the cluster has their weights.")
              .withErrors(CASSANDRA_UNAVAILABLE);
      case ENCODER ->
          RouteDoc.of(
                  ENCODERS,
                  "Show an encoder",
                  "Shows an encoder, how far the fetch of its weights is, or why it has failed.")
              .withErrors(CASSANDRA_UNAVAILABLE);
      case ENCODER_FETCH ->
          RouteDoc.of(
                  ENCODERS,
                  "Fetch the weights",
                  "Lets the master fetch the weights in the background, unless it has them. A run that needs them does this, too.")
              .withStatus(ACCEPTED)
              .withErrors(CASSANDRA_UNAVAILABLE);
      case ENCODER_CANCEL ->
          RouteDoc.of(
                  ENCODERS,
                  "Cancel a fetch",
                  "Ends the download of the weights. Runs that wait for them fail.")
              .withErrors(CASSANDRA_UNAVAILABLE);
      case ENCODER_FILE ->
          RouteDoc.of(
                  ENCODERS,
                  "Download a file of the weights",
                  "Downloads a stored file. `{file}` is a `name` in the encoder's `files`.")
              .withErrors(NOT_READY, CASSANDRA_UNAVAILABLE);
      case ENCODER_FILE_STORE ->
          RouteDoc.of(
                  ENCODERS,
                  "Store a file of the weights",
                  "Stores the body as this file, for a cluster without a network. It must have the `sha256` that the encoder's `files` state.")
              .withErrors(BODY_TOO_LARGE, INSUFFICIENT_STORAGE, CASSANDRA_UNAVAILABLE);
      default -> throw new IllegalArgumentException("no route of encoders: " + route);
    };
  }

  /** The request body that is a file of the weights. */
  static ObjectNode requestBody() {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("required", true);
    body.putObject("content").putObject(FILE_TYPE).putObject("schema").put("type", "string");
    return body;
  }
}
