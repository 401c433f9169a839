package io.trainyard.node.http.openapi;

import static io.trainyard.contract.error.ErrorCode.CASSANDRA_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.DATASET_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.IDEMPOTENCY_CONFLICT;
import static io.trainyard.contract.error.ErrorCode.ILLEGAL_TRANSITION;
import static io.trainyard.contract.error.ErrorCode.INSUFFICIENT_STORAGE;
import static io.trainyard.contract.error.ErrorCode.INVALID_DATASET;
import static io.trainyard.contract.error.ErrorCode.INVALID_EVENT_ID;
import static io.trainyard.contract.error.ErrorCode.INVALID_HYPERPARAMETER;
import static io.trainyard.contract.error.ErrorCode.IN_USE;
import static io.trainyard.contract.error.ErrorCode.KAFKA_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.MNIST_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.NAME_TAKEN;
import static io.trainyard.contract.error.ErrorCode.NOT_READY;
import static io.trainyard.contract.error.ErrorCode.OUTCOME_UNKNOWN;
import static io.trainyard.contract.error.ErrorCode.REDIS_UNAVAILABLE;
import static io.trainyard.contract.error.ErrorCode.RUN_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.SEARCH_NOT_FOUND;
import static io.trainyard.contract.error.ErrorCode.TOO_MANY_STREAMS;
import static io.trainyard.contract.error.ErrorCode.UNKNOWN_MODEL_TYPE;
import static io.trainyard.contract.error.ErrorCode.UNSUPPORTED_SHAPE;
import static io.trainyard.contract.error.ErrorCode.UPGRADE_NEEDED;
import static io.trainyard.contract.error.ErrorCode.WORKER_NOT_FOUND;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.node.http.openapi.RouteDoc.Parameter;
import io.trainyard.node.service.Runs;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The documentation of each route. */
public final class RouteDocs {
  private static final String TRAINING = "Training";
  static final String RUNS = "Runs";
  static final String DATASETS = "Datasets";
  private static final String CLUSTER = "Cluster";
  private static final String NODE = "Node";

  /** Default waiting time after which an audit lists a run. */
  public static final int DEFAULT_AUDIT_WAITING_MINUTES = 10;

  public static final int MAX_AUDIT_WAITING_MINUTES = 10_000;

  private static final int CREATED = 201;
  private static final int ACCEPTED = 202;
  private static final int NO_CONTENT = 204;

  private static final Parameter SOURCE =
      new Parameter(
          "source",
          "`auto` uses the configured folder, the cache or the public mirrors. `synthetic`"
              + " generates digits instead and marks the dataset as synthetic.",
          "{\"type\":\"string\",\"enum\":[\"auto\",\"synthetic\"],\"default\":\"auto\"}");

  private RouteDocs() {}

  public static RouteDoc of(Route route) {
    return switch (route) {
      case SEND_TASK, LOG_STREAM -> training(route);
      case RUNS, RUN, RUN_REMOVE, RUN_METRICS, RUN_LOGS -> runs(route);
      case RUN_ANNOTATE,
          RUN_PAUSE,
          RUN_RESUME,
          RUN_CANCEL,
          RUN_STEER,
          RUN_PRIORITY,
          RUN_RETRY,
          RUN_CONTINUE,
          RUN_CLONE ->
          RunControlDocs.of(route);
      case SEARCHES,
          SEARCH_SUBMIT,
          SEARCH,
          SEARCH_REMOVE,
          SEARCH_PAUSE,
          SEARCH_RESUME,
          SEARCH_CANCEL ->
          SearchDocs.of(route);
      case STORE_MNIST,
          WARM_CACHE,
          DATASETS,
          DATASET_ADD,
          DATASET_STORE_MNIST,
          DATASET,
          DATASET_REMOVE,
          DATASET_WARM ->
          datasets(route);
      case DATASET_CHUNKS,
          DATASET_SAMPLES,
          DATASET_DEFAULTS,
          UPLOADS,
          UPLOAD_STAGE,
          UPLOAD,
          UPLOAD_CHANGE,
          UPLOAD_PUBLISH,
          UPLOAD_DISCARD ->
          UploadDocs.of(route);
      case MODELS,
          MODEL,
          MODEL_CONTENT,
          MODEL_ONNX,
          MODEL_REMOVE,
          MODEL_LABEL,
          MODEL_UNLABEL,
          MODEL_THRESHOLD,
          MODEL_INPUTS,
          MODEL_TEST_ITEMS,
          MODEL_PREDICT,
          MODEL_PREDICTIONS ->
          ModelDocs.of(route);
      case RUN_REPORT -> AssessmentDocs.report();
      case MODEL_SIMILAR -> AssessmentDocs.similar();
      case MODEL_ASSESSMENT -> AssessmentDocs.assessment();
      case ENCODERS, ENCODER, ENCODER_FETCH, ENCODER_CANCEL, ENCODER_FILE, ENCODER_FILE_STORE ->
          EncoderDocs.of(route);
      case TOKENS, TOKEN_CREATE, TOKEN_REVOKE -> TokenDocs.of(route);
      case EXPORT, IMPORT -> TransferDocs.of(route);
      case KAFKA_STATUS,
          TEST_PRODUCER,
          SEND_TEST_RECORD,
          CLUSTER,
          CLUSTER_AUDIT,
          WORKERS,
          WORKER_EXITED,
          KAFKA_CLIENT ->
          cluster(route);
      case HEALTH, METRICS, DOCS, OPENAPI, STATUS -> node(route);
    };
  }

  private static RouteDoc training(Route route) {
    if (route == Route.SEND_TASK) {
      return RouteDoc.of(
              TRAINING,
              "Train a model",
              "Submits a training run. `task_type` is the model type, in upper or lower case: "
                  + ModelType.overview(Locale.ENGLISH)
                  + " With `auto`, the master chooses the model type, the encoder and the settings that the body leaves out; the run's `choice` says why."
                  + " The body and all of its fields are optional. The response arrives when Kafka"
                  + " has acknowledged the run; if Kafka has no quorum, the response is 503 within"
                  + " 10 s. A run that uses MNIST waits until the master has stored it if"
                  + " necessary. Repeating the request with the same `Idempotency-Key` returns the"
                  + " same run.")
          .withStatus(ACCEPTED)
          .withErrors(
              UNKNOWN_MODEL_TYPE,
              INVALID_HYPERPARAMETER,
              DATASET_NOT_FOUND,
              IDEMPOTENCY_CONFLICT,
              UNSUPPORTED_SHAPE,
              KAFKA_UNAVAILABLE,
              OUTCOME_UNKNOWN,
              UPGRADE_NEEDED,
              NOT_READY);
    }
    return RouteDoc.of(
            TRAINING,
            "Follow events",
            "Streams server-sent events: log lines as unnamed events; metrics, states and results"
                + " as named events. `Last-Event-ID` resumes the stream after that event. An event"
                + " `gap` says that events are missing: with `missed`, the client read too slowly"
                + " and this number of events was dropped; with `reason`, `topic`, `partition`,"
                + " `from` and `to`, the node no longer has the records between these offsets; with"
                + " `reason` alone, the client read nothing for too long and can resume. An event"
                + " `reset` says that the stream starts again, because the last event id belongs to"
                + " another run or cluster. An event `end` gives the reason why the stream ends; a"
                + " client that sends its id gets 204 without a body. A comment line arrives every"
                + " 15 s.")
        .withQuery(
            textParameter(
                "run",
                "The id or name of a run; without it, the stream contains all events of the cluster from"
                    + " now on."),
            textParameter(
                "lastEventId",
                "Same as the header `Last-Event-ID`, for clients that cannot set headers."))
        .withErrors(
            INVALID_EVENT_ID, RUN_NOT_FOUND, TOO_MANY_STREAMS, KAFKA_UNAVAILABLE, NOT_READY);
  }

  private static RouteDoc runs(Route route) {
    return switch (route) {
      case RUNS ->
          RouteDoc.of(
                  RUNS,
                  "List runs",
                  "Lists runs. By default, the newest are first and archived runs are left out."
                      + " `total` is the number of matching runs. With `Accept: text/csv`, the"
                      + " answer is CSV, and the header `X-Total-Count` has this number.")
              .withQuery(
                  new Parameter(
                      "state",
                      "Only runs in this state; if it is repeated, in any of the states.",
                      "{\"type\":\"array\",\"items\":{\"$ref\":\"#/components/schemas/RunState\"}}"),
                  enumParameter(
                      "model",
                      "Only runs of this model type, in upper or lower case.",
                      ModelType.values()),
                  new Parameter(
                      "tag",
                      "Only runs with this tag; if it is repeated, with all of the tags.",
                      Parameter.STRING_LIST),
                  textParameter(
                      "q",
                      "Only runs whose id or name contains this text, in upper or lower case."),
                  enumParameter(
                      "archived",
                      "`false`, the default, leaves out archived runs; `true` lists only archived"
                          + " runs; `all` lists both.",
                      RunQuery.Archived.values()),
                  enumParameter(
                      "sort",
                      "`newest` (the default) and `oldest` sort by submission, `changed` by the"
                          + " latest change of state, `name` by name, `priority` by the order in"
                          + " the queue, and `accuracy` by test score, best first.",
                      RunQuery.Sort.values()),
                  textParameter(
                      "trials",
                      "`all`, the default, lists the trials of searches like other runs; `none`"
                          + " leaves them out; the id or name of a search lists only its trials."),
                  intParameter("limit", "Maximum number of runs.", 50, 1, 500),
                  intParameter("offset", "Number of runs to skip.", 0, 0, Integer.MAX_VALUE))
              .withErrors(SEARCH_NOT_FOUND);
      case RUN ->
          RouteDoc.of(
                  RUNS,
                  "Show a run",
                  "Shows the run's state with its reason, its progress, attempts and result, and in"
                      + " `workers` how many workers train it together.")
              .withErrors(RUN_NOT_FOUND);
      case RUN_REMOVE ->
          RouteDoc.of(RUNS, "Remove a run", "Removes an ended run with its history and its model.")
              .withStatus(NO_CONTENT)
              .withErrors(
                  RUN_NOT_FOUND, ILLEGAL_TRANSITION, IN_USE, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN);
      case RUN_METRICS ->
          RouteDoc.of(
                  RUNS,
                  "Show a run's metrics",
                  "Lists all metrics that count, in order. Iterations that a later attempt repeated"
                      + " do not count. A long run has millions of metrics; read them as a stream,"
                      + " or use `points`. To follow a run from here, open its event stream with"
                      + " `end.eventId` as the last event id; the stream may repeat the last"
                      + " metrics. The answer has an ETag from about two minutes after the end of"
                      + " the run, when all of its metrics are stored. With `Accept: text/csv`, it is CSV.")
              .withQuery(
                  new Parameter(
                      "points",
                      "Maximum number of metrics of the type `iteration`. The answer then has the"
                          + " first, the last, the lowest and the highest values of each part of"
                          + " the run, so that a chart looks the same, and it takes no longer for a"
                          + " long run. Epochs are always complete.",
                      "{\"type\":\"integer\",\"minimum\":%d,\"maximum\":%d}"
                          .formatted(Runs.MIN_SAMPLED_POINTS, Runs.MAX_SAMPLED_POINTS)))
              .withErrors(RUN_NOT_FOUND, CASSANDRA_UNAVAILABLE);
      default ->
          RouteDoc.of(RUNS, "Show a run's log", "Shows the last log lines, oldest first.")
              .withQuery(intParameter("limit", "Maximum number of lines.", 500, 1, 10_000))
              .withErrors(RUN_NOT_FOUND, CASSANDRA_UNAVAILABLE);
    };
  }

  private static RouteDoc datasets(Route route) {
    return switch (route) {
      case STORE_MNIST, DATASET_STORE_MNIST ->
          RouteDoc.of(
                  DATASETS,
                  "Store MNIST",
                  "Stores MNIST in Cassandra as compressed chunks of 5 MB. If it is already stored,"
                      + " the response has the status `present`.")
              .withQuery(SOURCE)
              .withErrors(MNIST_UNAVAILABLE, CASSANDRA_UNAVAILABLE, INSUFFICIENT_STORAGE);
      case WARM_CACHE ->
          RouteDoc.of(
                  DATASETS,
                  "Cache a dataset by name",
                  "Copies all chunks of a dataset from Cassandra to Redis.")
              .withQuery(
                  textParameter(
                      "dataset",
                      "The dataset's id, a unique prefix of the id, or its name; the default is"
                          + " `mnist`."))
              .withErrors(DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE, REDIS_UNAVAILABLE);
      case DATASET_WARM ->
          RouteDoc.of(
                  DATASETS,
                  "Cache a dataset",
                  "Copies all chunks of the dataset from Cassandra to Redis.")
              .withErrors(DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE, REDIS_UNAVAILABLE);
      case DATASETS ->
          RouteDoc.of(
                  DATASETS,
                  "List datasets",
                  "Lists all datasets, newest first, and those that are being stored.")
              .withErrors(CASSANDRA_UNAVAILABLE);
      case DATASET_ADD ->
          RouteDoc.of(
                  DATASETS,
                  "Upload a dataset",
                  "Stores a dataset from a table, a zip file of pictures, or IDX files,"
                      + "  sent as multipart/form-data. A single invalid"
                      + " item rejects the upload; `/api/v1/uploads` offers a preview first. The"
                      + " dataset becomes visible when it is stored completely.")
              .withStatus(CREATED)
              .withErrors(NAME_TAKEN, INVALID_DATASET, CASSANDRA_UNAVAILABLE, INSUFFICIENT_STORAGE);
      case DATASET ->
          RouteDoc.of(
                  DATASETS,
                  "Show a dataset",
                  "Finds a dataset by its id, a unique prefix of the id, or one of its names.")
              .withErrors(DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE);
      default ->
          RouteDoc.of(
                  DATASETS,
                  "Remove a dataset",
                  "Removes a dataset. Fails while a run that has not ended uses it. If the dataset"
                      + " has several names and you give one of them, only this name is removed.")
              .withStatus(NO_CONTENT)
              .withErrors(DATASET_NOT_FOUND, IN_USE, CASSANDRA_UNAVAILABLE);
    };
  }

  private static RouteDoc cluster(Route route) {
    return switch (route) {
      case KAFKA_STATUS ->
          RouteDoc.of(
              CLUSTER,
              "Show Kafka's status",
              "Shows the brokers, the controller, topics, under-replicated partitions and the"
                  + " workers' lag. If Kafka has no quorum or no broker answers, the response is"
                  + " 503 with the status DOWN within 5 s.");
      case KAFKA_CLIENT ->
          RouteDoc.of(
              CLUSTER,
              "Show the settings for Kafka clients",
              "Shows the settings with which programs of your own can read from Kafka, by their"
                  + " names in Kafka. They contain a password.");
      case TEST_PRODUCER, SEND_TEST_RECORD ->
          RouteDoc.of(
                  CLUSTER,
                  "Send a test record",
                  "Sends one record to the test topic and returns its partition and offset.")
              .withErrors(KAFKA_UNAVAILABLE);
      case CLUSTER ->
          RouteDoc.of(
              CLUSTER,
              "Show the cluster",
              "Shows the cluster's health, its workers, and the number of queued and running"
                  + " runs.");
      case CLUSTER_AUDIT ->
          RouteDoc.of(
                  CLUSTER,
                  "Audit the cluster",
                  "Replays the journal from its beginning and compares the result with the state in"
                      + " the running master: each run must have at most one terminal state and"
                      + " never leave it. Reads all current checkpoints and models from Cassandra"
                      + " and verifies their hashes. Lists runs that have waited for a long time,"
                      + " and counts stored data that lacks a copy or that nothing refers to. Only"
                      + " one audit runs at a time; it takes seconds to minutes.")
              .withQuery(
                  intParameter(
                      "waiting",
                      "Minutes after which the audit lists a run that is still QUEUED or STARTING.",
                      DEFAULT_AUDIT_WAITING_MINUTES,
                      1,
                      MAX_AUDIT_WAITING_MINUTES))
              .withErrors(KAFKA_UNAVAILABLE, CASSANDRA_UNAVAILABLE);
      case WORKERS ->
          RouteDoc.of(
              CLUSTER,
              "List workers",
              "Lists the workers with the state from their latest heartbeats.");
      default ->
          RouteDoc.of(
                  CLUSTER,
                  "Report the end of a worker",
                  "Reports that a worker process has ended, so that its runs continue elsewhere at"
                      + " once. Supervisors of worker processes use this route.")
              .withStatus(NO_CONTENT)
              .withErrors(WORKER_NOT_FOUND);
    };
  }

  private static RouteDoc node(Route route) {
    return switch (route) {
      case HEALTH ->
          RouteDoc.of(
              NODE,
              "Show the node's health",
              "Shows the status and latency of each service that the node needs. The response is"
                  + " 200 for UP and DEGRADED, and 503 with the same body for DOWN.");
      case METRICS ->
          RouteDoc.of(NODE, "Show the node's metrics", "Metrics in Prometheus' text format.");
      case DOCS ->
          RouteDoc.of(NODE, "This documentation", "Swagger UI; it works without internet access.");
      case OPENAPI -> RouteDoc.of(NODE, "This document", "The OpenAPI 3.1 document in YAML.");
      default ->
          RouteDoc.of(
              NODE,
              "Show this worker's status",
              "Shows the worker's slots, device, current run, and its progress and speed.");
    };
  }

  private static Parameter textParameter(String name, String description) {
    return new Parameter(name, description, "{\"type\":\"string\"}");
  }

  static Parameter enumParameter(String name, String description, Enum<?>... constants) {
    String all =
        Arrays.stream(constants)
            .map(constant -> '"' + constant.name().toLowerCase(Locale.ROOT) + '"')
            .collect(Collectors.joining(","));
    return new Parameter(name, description, "{\"type\":\"string\",\"enum\":[" + all + "]}");
  }

  static Parameter intParameter(
      String name, String description, int defaultValue, int min, int max) {
    return new Parameter(
        name,
        description,
        "{\"type\":\"integer\",\"default\":%d,\"minimum\":%d,\"maximum\":%d}"
            .formatted(defaultValue, min, max));
  }
}
