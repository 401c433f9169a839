package io.trainyard.contract.api;

import static io.trainyard.contract.api.Route.Access.OPEN;
import static io.trainyard.contract.api.Route.Access.TOKEN;
import static io.trainyard.contract.api.Route.Answers.EVERY_NODE;
import static io.trainyard.contract.api.Route.Answers.MASTER;
import static io.trainyard.contract.api.Route.Answers.WORKER;

/**
 * All routes of the REST API. The router, the OpenAPI document, the client and the access tests
 * read this table. Path parameters stand in braces.
 */
public enum Route {
  SEND_TASK("POST", "/send_task/{task_type}", TOKEN, MASTER),
  LOG_STREAM("GET", "/logs/stream", TOKEN, EVERY_NODE),
  KAFKA_STATUS("GET", "/kafka-status", TOKEN, EVERY_NODE),
  TEST_PRODUCER("GET", "/test-producer", TOKEN, EVERY_NODE),
  STORE_MNIST("POST", "/store_mnist_dataset_to_cassandra", TOKEN, MASTER),
  WARM_CACHE("GET", "/store_data_from_cassandra_to_redis", TOKEN, MASTER),
  HEALTH("GET", "/health", OPEN, EVERY_NODE),
  METRICS("GET", "/metrics", OPEN, EVERY_NODE),
  DOCS("GET", "/docs", OPEN, EVERY_NODE),
  OPENAPI("GET", "/openapi.yaml", OPEN, EVERY_NODE),
  STATUS("GET", "/status", TOKEN, WORKER),

  CLUSTER("GET", "/api/v1/cluster", TOKEN, MASTER),
  CLUSTER_AUDIT("GET", "/api/v1/cluster/audit", TOKEN, MASTER),
  LEFTOVERS("GET", "/api/v1/cluster/leftovers", TOKEN, MASTER),
  LEFTOVERS_RECOVER("POST", "/api/v1/cluster/recover", TOKEN, MASTER),
  LEFTOVERS_PRUNE("POST", "/api/v1/cluster/prune", TOKEN, MASTER),
  CLUSTER_EVENTS("GET", "/api/v1/cluster/events", TOKEN, MASTER),
  CLUSTER_LOAD("GET", "/api/v1/cluster/load", TOKEN, MASTER),
  STORAGE("GET", "/api/v1/cluster/storage", TOKEN, MASTER),
  STORAGE_FREE("POST", "/api/v1/cluster/storage/free", TOKEN, MASTER),
  COMPUTERS("GET", "/api/v1/computers", TOKEN, MASTER),
  WORKERS("GET", "/api/v1/workers", TOKEN, MASTER),
  WORKER_EXITED("POST", "/api/v1/workers/{worker}/exited", TOKEN, MASTER),
  SEND_TEST_RECORD("POST", "/api/v1/kafka/test-record", TOKEN, EVERY_NODE),
  KAFKA_CLIENT("GET", "/api/v1/kafka/client", TOKEN, MASTER),
  TASK_CHECK("POST", "/api/v1/tasks/{task_type}/check", TOKEN, MASTER),
  NETWORK_PREVIEW("POST", "/api/v1/networks/{task_type}/preview", TOKEN, MASTER),
  RUNS("GET", "/api/v1/runs", TOKEN, MASTER),
  RUN("GET", "/api/v1/runs/{run}", TOKEN, MASTER),
  RUN_REMOVE("DELETE", "/api/v1/runs/{run}", TOKEN, MASTER),
  RUN_ANNOTATE("PATCH", "/api/v1/runs/{run}", TOKEN, MASTER),
  RUN_PAUSE("POST", "/api/v1/runs/{run}/pause", TOKEN, MASTER),
  RUN_RESUME("POST", "/api/v1/runs/{run}/resume", TOKEN, MASTER),
  RUN_CANCEL("POST", "/api/v1/runs/{run}/cancel", TOKEN, MASTER),
  RUN_STEER("POST", "/api/v1/runs/{run}/steer", TOKEN, MASTER),
  RUN_PRIORITY("POST", "/api/v1/runs/{run}/priority", TOKEN, MASTER),
  RUN_RETRY("POST", "/api/v1/runs/{run}/retry", TOKEN, MASTER),
  RUN_CONTINUE("POST", "/api/v1/runs/{run}/continue", TOKEN, MASTER),
  RUN_CLONE("POST", "/api/v1/runs/{run}/clone", TOKEN, MASTER),
  RUN_METRICS("GET", "/api/v1/runs/{run}/metrics", TOKEN, MASTER),
  RUN_NETWORK("GET", "/api/v1/runs/{run}/network", TOKEN, MASTER),
  RUN_CHANGES("GET", "/api/v1/runs/{run}/changes", TOKEN, MASTER),
  RUN_TIMELINE("GET", "/api/v1/runs/{run}/timeline", TOKEN, MASTER),
  RUN_REPORT("GET", "/api/v1/runs/{run}/report", TOKEN, MASTER),
  RUN_LOGS("GET", "/api/v1/runs/{run}/logs", TOKEN, MASTER),
  SEARCHES("GET", "/api/v1/searches", TOKEN, MASTER),
  SEARCH_SUBMIT("POST", "/api/v1/searches", TOKEN, MASTER),
  SEARCH("GET", "/api/v1/searches/{search}", TOKEN, MASTER),
  SEARCH_REMOVE("DELETE", "/api/v1/searches/{search}", TOKEN, MASTER),
  SEARCH_PAUSE("POST", "/api/v1/searches/{search}/pause", TOKEN, MASTER),
  SEARCH_RESUME("POST", "/api/v1/searches/{search}/resume", TOKEN, MASTER),
  SEARCH_CANCEL("POST", "/api/v1/searches/{search}/cancel", TOKEN, MASTER),
  DATASETS("GET", "/api/v1/datasets", TOKEN, MASTER),
  DATASET_ADD("POST", "/api/v1/datasets", TOKEN, MASTER),
  DATASET_STORE_MNIST("POST", "/api/v1/datasets/mnist", TOKEN, MASTER),
  DATASET("GET", "/api/v1/datasets/{dataset}", TOKEN, MASTER),
  DATASET_REMOVE("DELETE", "/api/v1/datasets/{dataset}", TOKEN, MASTER),
  DATASET_WARM("POST", "/api/v1/datasets/{dataset}/warm", TOKEN, MASTER),
  DATASET_CHUNKS("GET", "/api/v1/datasets/{dataset}/chunks", TOKEN, MASTER),
  DATASET_ITEMS("GET", "/api/v1/datasets/{dataset}/items", TOKEN, MASTER),
  DATASET_SAMPLES("GET", "/api/v1/datasets/{dataset}/samples", TOKEN, MASTER),
  DATASET_DEFAULTS("GET", "/api/v1/datasets/{dataset}/defaults", TOKEN, MASTER),
  DATASET_VERSIONS("GET", "/api/v1/datasets/{dataset}/versions", TOKEN, MASTER),
  DATASET_VERSION_ADD("POST", "/api/v1/datasets/{dataset}/versions", TOKEN, MASTER),
  UPLOADS("GET", "/api/v1/uploads", TOKEN, MASTER),
  UPLOAD_STAGE("POST", "/api/v1/uploads", TOKEN, MASTER),
  UPLOAD("GET", "/api/v1/uploads/{upload}", TOKEN, MASTER),
  UPLOAD_CHANGE("PATCH", "/api/v1/uploads/{upload}", TOKEN, MASTER),
  UPLOAD_PUBLISH("POST", "/api/v1/uploads/{upload}/publish", TOKEN, MASTER),
  UPLOAD_DISCARD("DELETE", "/api/v1/uploads/{upload}", TOKEN, MASTER),
  MODELS("GET", "/api/v1/models", TOKEN, MASTER),
  MODEL("GET", "/api/v1/models/{model}", TOKEN, MASTER),
  MODEL_CONTENT("GET", "/api/v1/models/{model}/content", TOKEN, MASTER),
  MODEL_REMOVE("DELETE", "/api/v1/models/{model}", TOKEN, MASTER),
  MODEL_LABEL("PUT", "/api/v1/models/{model}/labels/{label}", TOKEN, MASTER),
  MODEL_UNLABEL("DELETE", "/api/v1/models/{model}/labels/{label}", TOKEN, MASTER),
  MODEL_THRESHOLD("PUT", "/api/v1/models/{model}/threshold", TOKEN, MASTER),
  MODEL_PREDICT("POST", "/api/v1/models/{model}/predict", TOKEN, MASTER),
  MODEL_INPUTS("GET", "/api/v1/models/{model}/inputs", TOKEN, MASTER),
  MODEL_TEST_ITEMS("GET", "/api/v1/models/{model}/test-items", TOKEN, MASTER),
  MODEL_ASSESSMENT("GET", "/api/v1/models/{model}/assessment", TOKEN, MASTER),
  MODEL_IMPROVEMENT("GET", "/api/v1/models/{model}/improvement", TOKEN, MASTER),
  MODEL_SIMILAR("POST", "/api/v1/models/{model}/similar", TOKEN, MASTER),
  MODEL_CLIP("POST", "/api/v1/models/{model}/clip", TOKEN, MASTER),
  MODEL_EXPLANATION("POST", "/api/v1/models/{model}/explanation", TOKEN, MASTER),
  MODEL_ACTIVATIONS("POST", "/api/v1/models/{model}/activations", TOKEN, MASTER),
  MODEL_FILTERS("GET", "/api/v1/models/{model}/filters", TOKEN, MASTER),
  MODEL_PREDICTIONS("POST", "/api/v1/models/{model}/predictions", TOKEN, MASTER),
  MODEL_ONNX("GET", "/api/v1/models/{model}/onnx", TOKEN, MASTER),
  ENCODERS("GET", "/api/v1/encoders", TOKEN, MASTER),
  ENCODER("GET", "/api/v1/encoders/{encoder}", TOKEN, MASTER),
  ENCODER_FETCH("POST", "/api/v1/encoders/{encoder}/fetch", TOKEN, MASTER),
  ENCODER_CANCEL("POST", "/api/v1/encoders/{encoder}/cancel", TOKEN, MASTER),
  ENCODER_FILE("GET", "/api/v1/encoders/{encoder}/files/{file}", TOKEN, MASTER),
  ENCODER_FILE_STORE("PUT", "/api/v1/encoders/{encoder}/files/{file}", TOKEN, MASTER),
  EXPORT("GET", "/api/v1/export", TOKEN, MASTER),
  IMPORT("POST", "/api/v1/import", TOKEN, MASTER),

  TOKENS("GET", "/api/v1/tokens", TOKEN, MASTER),
  TOKEN_CREATE("POST", "/api/v1/tokens", TOKEN, MASTER),
  TOKEN_REVOKE("DELETE", "/api/v1/tokens/{token}", TOKEN, MASTER);

  private final String method;
  private final String path;
  private final Access access;
  private final Answers answers;

  Route(String method, String path, Access access, Answers answers) {
    this.method = method;
    this.path = path;
    this.access = access;
    this.answers = answers;
  }

  public String method() {
    return method;
  }

  /** The path, with its parameters in braces. */
  public String path() {
    return path;
  }

  public Access access() {
    return access;
  }

  /** Which role answers. A worker forwards the routes of the master to a master. */
  public Answers answers() {
    return answers;
  }

  /** The path with these values in place of its parameters, in order, each percent-encoded. */
  public String with(String... words) {
    String filled = path;
    for (String word : words) {
      String encoded = java.net.URLEncoder.encode(word, java.nio.charset.StandardCharsets.UTF_8);
      filled =
          filled.replaceFirst(
              "\\{[^}]*}", java.util.regex.Matcher.quoteReplacement(encoded.replace("+", "%20")));
    }
    return filled;
  }

  /** Whether a request needs the access token. */
  public enum Access {
    OPEN,
    TOKEN
  }

  /** Which role answers a route itself. */
  public enum Answers {
    EVERY_NODE,
    MASTER,
    WORKER
  }
}
