package io.trainyard.node.http.openapi;

import static io.trainyard.contract.error.ErrorCode.CASSANDRA_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.DATASET_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.INSUFFICIENT_STORAGE;
import static io.trainyard.contract.error.ErrorCode.INVALID_DATASET;
import static io.trainyard.contract.error.ErrorCode.NAME_TAKEN;
import static io.trainyard.contract.error.ErrorCode.UPLOAD_NOT_FOUND;

import io.trainyard.contract.api.Route;

/** The documentation of uploads with a preview, and of the routes that show a dataset's content. */
final class UploadDocs {
  private static final int CREATED = 201;
  private static final int NO_CONTENT = 204;
  private static final String DATASETS = RouteDocs.DATASETS;

  private UploadDocs() {}

  static RouteDoc of(Route route) {
    return switch (route) {
      case UPLOAD_STAGE ->
          RouteDoc.of(
                  DATASETS,
                  "Upload files for a preview",
                  "Reads the files and returns a preview: the item shape, the classes and how often"
                      + " each occurs, some items, and the first 20 invalid items with their place."
                      + " The upload becomes a dataset only when it is published; otherwise it is"
                      + " discarded after an hour. Sending the same files, options and name again"
                      + " returns the same upload. If a table has classes and a number such as a price, the"
                      + " classes become the label, with a warning; the header `Prefer: ask` refuses it instead.")
              .withStatus(CREATED)
              .withErrors(INVALID_DATASET, INSUFFICIENT_STORAGE);
      case UPLOADS ->
          RouteDoc.of(
              DATASETS,
              "List uploads",
              "Lists the uploads of this master that are neither published nor discarded.");
      case UPLOAD ->
          RouteDoc.of(DATASETS, "Show an upload", "Shows the preview of an upload.")
              .withErrors(UPLOAD_NOT_FOUND);
      case UPLOAD_CHANGE ->
          RouteDoc.of(
                  DATASETS,
                  "Change an upload",
                  "Renames the future dataset, or reads the uploaded files again with other options,"
                      + " and returns the new preview. If the files cannot be read with these"
                      + " options, the upload stays as it was.")
              .withErrors(UPLOAD_NOT_FOUND, INVALID_DATASET, INSUFFICIENT_STORAGE);
      case UPLOAD_PUBLISH ->
          RouteDoc.of(
                  DATASETS,
                  "Publish an upload",
                  "Stores the upload as a dataset. If it has invalid items, set `leaveOutFaults` to"
                      + " publish only the valid ones; otherwise the request fails. If it is"
                      + " already published, the response has the status `present`.")
              .withStatus(CREATED)
              .withErrors(
                  UPLOAD_NOT_FOUND,
                  NAME_TAKEN,
                  INVALID_DATASET,
                  CASSANDRA_UNAVAILABLE,
                  INSUFFICIENT_STORAGE);
      case UPLOAD_DISCARD ->
          RouteDoc.of(DATASETS, "Discard an upload", "Deletes the upload and its files.")
              .withStatus(NO_CONTENT)
              .withErrors(UPLOAD_NOT_FOUND);
      case DATASET_CHUNKS ->
          RouteDoc.of(
                  DATASETS,
                  "Show where a dataset's chunks are stored",
                  "Shows for each chunk how many Cassandra nodes hold it and whether Redis caches"
                      + " it.")
              .withErrors(DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE);
      case DATASET_SAMPLES ->
          RouteDoc.of(
                  DATASETS,
                  "Show some items of a dataset",
                  "Returns some training items: pictures as PNG in base64, table rows as their"
                      + " values. With `item`, it returns the items at these positions, with the names of their files or with their lines and original cells.")
              .withQuery(
                  new RouteDoc.Parameter(
                      "split",
                      "The split of the items; by default `training`.",
                      "{\"type\":\"string\",\"enum\":[\"training\",\"validation\",\"test\"]}"),
                  new RouteDoc.Parameter(
                      "item",
                      "The position of an item in its split, from 0. Repeat it for up to 100 items.",
                      "{\"type\":\"array\",\"items\":{\"type\":\"integer\",\"minimum\":0}}"))
              .withErrors(DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE);
      case DATASET_DEFAULTS ->
          RouteDoc.of(
                  DATASETS,
                  "Show the defaults for training on a dataset",
                  "Returns the default hyperparameters of each model type for this dataset, or why"
                      + " the model type cannot learn it. Runs use these values for the fields that"
                      + " a request leaves out. `recommended` is what a run of the type `auto` would get, and why;"
                      + " `expected` says about how long the runs take. With the id of an upload, the answer is for the dataset that it would become.")
              .withErrors(DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE);
      default -> throw new IllegalArgumentException("no route of uploads: " + route);
    };
  }
}
