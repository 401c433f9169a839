package io.trainyard.node.http.openapi;

import static io.trainyard.contract.error.ErrorCode.CASSANDRA_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.DATASET_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.ILLEGAL_TRANSITION;
import static io.trainyard.contract.error.ErrorCode.INSUFFICIENT_STORAGE;
import static io.trainyard.contract.error.ErrorCode.INVALID_DATASET;
import static io.trainyard.contract.error.ErrorCode.INVALID_ITEM;
import static io.trainyard.contract.error.ErrorCode.IN_USE;
import static io.trainyard.contract.error.ErrorCode.KAFKA_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.MODEL_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.MODEL_TOO_LARGE;
import static io.trainyard.contract.error.ErrorCode.OUTCOME_UNKNOWN;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PredictionList;

/** The documentation of the routes for models. */
final class ModelDocs {
  private static final String MODELS = "Models";
  private static final int NO_CONTENT = 204;
  private static final int MAX_CLASS = 65_535;
  private static final String MODEL_REFERENCE =
      " `model` is the run's id or name, a label, the model's id, or a unique prefix of an id.";

  private static final RouteDoc.Parameter INVERT =
      RouteDocs.enumParameter(
          "invert",
          "Whether to swap light and dark in a picture. `auto`, the default, does so only for"
              + " models of digits like MNIST's, or for grey items with `fit=ink`, if the picture's"
              + " edge is light.",
          PictureUse.Invert.values());
  private static final RouteDoc.Parameter FIT =
      RouteDocs.enumParameter(
          "fit",
          "How to fit a picture to the item size. `ink` cuts out the drawing and centres it like"
              + " MNIST's digits; `whole` scales the whole picture like the training pictures."
              + " `auto`, the default, uses `ink` only for models of digits like MNIST's, if the"
              + " edge of the picture has one uniform level and the picture does not already have"
              + " the item size.",
          PictureUse.Fit.values());

  private static final String OFF = "{\"type\":\"boolean\",\"default\":false}";

  private static final RouteDoc.Parameter STRICT =
      new RouteDoc.Parameter(
          "strict", "Whether to refuse a row with a cell that is missing or cannot be read.", OFF);

  private static final RouteDoc.Parameter REMARKS =
      new RouteDoc.Parameter(
          "remarks",
          "Whether an answer in CSV ends with the columns `unfamiliar` and `notes`.",
          OFF);

  private ModelDocs() {}

  static RouteDoc of(Route route) {
    return switch (route) {
      case MODELS ->
          RouteDoc.of(
                  MODELS,
                  "List models",
                  "Lists trained models with their labels, newest first: all of them, unless there"
                      + " is a `limit`. `total` is the number of all models.")
              .withQuery(
                  new RouteDoc.Parameter(
                      "limit",
                      "Maximum number of models.",
                      "{\"type\":\"integer\",\"minimum\":1,\"maximum\":500}"),
                  RouteDocs.intParameter(
                      "offset", "Number of models to skip.", 0, 0, Integer.MAX_VALUE));
      case MODEL ->
          RouteDoc.of(
                  MODELS,
                  "Show a model",
                  "Shows a model's properties and the run that trained it." + MODEL_REFERENCE)
              .withErrors(MODEL_NOT_FOUND);
      case MODEL_CONTENT ->
          RouteDoc.of(
                  MODELS,
                  "Download a model",
                  "Downloads the model file, whose data is verified while it is sent. It is a zip"
                      + " file that plain DL4J can open, and it also contains the class names, the"
                      + " model's provenance and a README."
                      + MODEL_REFERENCE)
              .withQuery(
                  new RouteDoc.Parameter(
                      "withEncoder",
                      "Whether to add the encoder, if the model has one. Such a file is created while it is"
                          + " sent, and its hash is not the model's id.",
                      OFF),
                  new RouteDoc.Parameter(
                      "withoutItems",
                      "Whether to leave out what the stored file has of single items. If it has any, the"
                          + " model's id is the comment of the zip, and not its hash.",
                      OFF))
              .withErrors(MODEL_NOT_FOUND, CASSANDRA_UNAVAILABLE);
      case MODEL_LABEL ->
          RouteDoc.of(
                  MODELS,
                  "Label a model",
                  "Gives a label, such as `production`, to this model and removes it from any other"
                      + " model. A model with a label cannot be removed."
                      + MODEL_REFERENCE)
              .withErrors(MODEL_NOT_FOUND, ILLEGAL_TRANSITION, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN);
      case MODEL_UNLABEL ->
          RouteDoc.of(
                  MODELS,
                  "Remove a label",
                  "Removes the label from this model. Has no effect if the model does not have the"
                      + " label."
                      + MODEL_REFERENCE)
              .withErrors(MODEL_NOT_FOUND, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN);
      case MODEL_THRESHOLD ->
          RouteDoc.of(
                  MODELS,
                  "Store a threshold",
                  "Lets a model of two classes answer the second one if that has at least this"
                      + " probability, in predictions and as ONNX. 0.5 removes the threshold."
                      + MODEL_REFERENCE)
              .withErrors(MODEL_NOT_FOUND, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN);
      case MODEL_ONNX ->
          RouteDoc.of(
                  MODELS,
                  "Download a model as ONNX",
                  "Downloads a zip file with the model in ONNX format, which includes the"
                      + " preparation of items and the class names, and a page that shows how to"
                      + " use it from Python, JavaScript and Java."
                      + MODEL_REFERENCE)
              .withErrors(MODEL_NOT_FOUND, DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE);
      case MODEL_INPUTS ->
          RouteDoc.of(
                  MODELS,
                  "Show what a model needs for a prediction",
                  "Shows the model's classes, and the columns of a table with an invented example of each or"
                      + " how pictures are prepared."
                      + MODEL_REFERENCE)
              .withErrors(
                  MODEL_NOT_FOUND, DATASET_NOT_FOUND, MODEL_TOO_LARGE, CASSANDRA_UNAVAILABLE);
      case MODEL_TEST_ITEMS ->
          RouteDoc.of(
                  MODELS,
                  "Show test items by class and prediction",
                  "Returns up to 30 test items of one class to which the model gives the same or"
                      + " another class: those behind a cell of the confusion matrix."
                      + MODEL_REFERENCE)
              .withQuery(
                  RouteDocs.intParameter(
                      "actual", "The number of the items' class, from 0.", 0, 0, MAX_CLASS),
                  RouteDocs.intParameter(
                      "predicted", "The number of the predicted class, from 0.", 0, 0, MAX_CLASS))
              .withErrors(
                  MODEL_NOT_FOUND, DATASET_NOT_FOUND, MODEL_TOO_LARGE, CASSANDRA_UNAVAILABLE);
      case MODEL_PREDICT -> predict();
      case MODEL_PREDICTIONS -> predictions();
      default ->
          RouteDoc.of(
                  MODELS,
                  "Remove a model",
                  "Removes the model but not the run that trained it. Fails if the model has a"
                      + " label or another run continues from it."
                      + MODEL_REFERENCE)
              .withStatus(NO_CONTENT)
              .withErrors(
                  MODEL_NOT_FOUND, IN_USE, ILLEGAL_TRANSITION, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN);
    };
  }

  private static RouteDoc predictions() {
    return RouteDoc.of(
            MODELS,
            "Predict for several items",
            "Predicts for many items with one request: `rows`, `items` or `pictures` (base64) as"
                + " JSON, a table file as the body, or pictures or a table as multipart/form-data."
                + " An invalid item has its own `error`. `notes` say what was missing or unknown in"
                + " a table. With `Accept: text/csv`, the answer has the original columns, then"
                + " `prediction` and `probability` or, for a number, `low` and `high`. The header `"
                + PredictionList.HEADER
                + "` has everything else as JSON. JSON answers have at most 100,000 predictions."
                + MODEL_REFERENCE)
        .withQuery(
            RouteDocs.intParameter("top", "Number of classes to return for each item.", 3, 1, 1000),
            INVERT,
            FIT,
            STRICT,
            REMARKS)
        .withErrors(
            MODEL_NOT_FOUND,
            DATASET_NOT_FOUND,
            INVALID_ITEM,
            INVALID_DATASET,
            MODEL_TOO_LARGE,
            CASSANDRA_UNAVAILABLE,
            INSUFFICIENT_STORAGE);
  }

  private static RouteDoc predict() {
    return RouteDoc.of(
            MODELS,
            "Predict for an item",
            "Predicts the class or number of one item, given as JSON or as a picture. For a model of a table, `row` has"
                + " the cells by column name, or `item` one value for each column that the model"
                + " learned from; a missing value is filled as in the training. For a model of"
                + " pictures, `item` contains the numbers from 0 to 255 row by row, as one list or"
                + " as nested lists; a picture is converted to the size and colours of the model's"
                + " items. If the run still trains, its newest checkpoint makes the prediction. The"
                + " node makes one prediction at a time; if too many requests wait, it answers"
                + " BUSY."
                + MODEL_REFERENCE)
        .withQuery(INVERT, FIT, STRICT)
        .withErrors(
            MODEL_NOT_FOUND,
            DATASET_NOT_FOUND,
            INVALID_ITEM,
            MODEL_TOO_LARGE,
            CASSANDRA_UNAVAILABLE);
  }
}
