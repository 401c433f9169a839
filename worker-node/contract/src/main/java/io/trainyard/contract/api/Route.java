package io.trainyard.contract.api;

import static io.trainyard.contract.api.Route.Answers.EVERY_NODE;
import static io.trainyard.contract.api.Route.Answers.MASTER;
import static io.trainyard.contract.api.Route.Answers.WORKER;
import static io.trainyard.contract.api.Route.Caller.ADMIN;
import static io.trainyard.contract.api.Route.Caller.ANYONE;
import static io.trainyard.contract.api.Route.Caller.COMPUTER;
import static io.trainyard.contract.api.Route.Caller.MEMBER;
import static io.trainyard.contract.api.Route.Caller.OWNER;
import static io.trainyard.contract.api.Route.Caller.VIEWER;
import static io.trainyard.contract.api.Trait.recorded;
import static io.trainyard.contract.api.Trait.references;
import static io.trainyard.contract.api.Trait.storing;

import io.trainyard.contract.cluster.ClusterEvent.Code;
import io.trainyard.contract.team.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All routes of the REST API, each with its HTTP method, its path, who may call it and which node
 * answers it. The router, the OpenAPI document, the client and the access tests all read this
 * table. Path parameters are written in braces.
 */
public enum Route {
  SEND_TASK("POST", "/send_task/{task_type}", MEMBER, MASTER, storing()),
  LOG_STREAM("GET", "/logs/stream", VIEWER, EVERY_NODE, references("run")),
  KAFKA_STATUS("GET", "/kafka-status", VIEWER, EVERY_NODE),
  TEST_PRODUCER("GET", "/test-producer", MEMBER, EVERY_NODE),
  STORE_MNIST("POST", "/store_mnist_dataset_to_cassandra", MEMBER, MASTER),
  WARM_CACHE("GET", "/store_data_from_cassandra_to_redis", MEMBER, MASTER, references("dataset")),
  HEALTH("GET", "/health", ANYONE, EVERY_NODE),
  METRICS("GET", "/metrics", ANYONE, EVERY_NODE),
  DOCS("GET", "/docs", ANYONE, EVERY_NODE),
  OPENAPI("GET", "/openapi.yaml", ANYONE, EVERY_NODE),
  STATUS("GET", "/status", VIEWER, WORKER),

  CLUSTER("GET", "/api/v1/cluster", VIEWER, MASTER),
  CLUSTER_AUDIT("GET", "/api/v1/cluster/audit", ADMIN, MASTER),
  LEFTOVERS("GET", "/api/v1/cluster/leftovers", VIEWER, MASTER),
  LEFTOVERS_RECOVER("POST", "/api/v1/cluster/recover", ADMIN, MASTER),
  LEFTOVERS_PRUNE("POST", "/api/v1/cluster/prune", ADMIN, MASTER),
  CLUSTER_EVENTS("GET", "/api/v1/cluster/events", VIEWER, MASTER),
  CLUSTER_LOAD("GET", "/api/v1/cluster/load", VIEWER, MASTER),
  STORAGE("GET", "/api/v1/cluster/storage", VIEWER, MASTER),
  STORAGE_FREE("POST", "/api/v1/cluster/storage/free", ADMIN, MASTER),
  COMPUTERS("GET", "/api/v1/computers", VIEWER, MASTER),
  WORKERS("GET", "/api/v1/workers", VIEWER, MASTER),
  WORKER_EXITED("POST", "/api/v1/workers/{worker}/exited", COMPUTER, MASTER),
  SEND_TEST_RECORD("POST", "/api/v1/kafka/test-record", MEMBER, EVERY_NODE),
  KAFKA_CLIENT("GET", "/api/v1/kafka/client", COMPUTER, MASTER),
  TASK_CHECK("POST", "/api/v1/tasks/{task_type}/check", VIEWER, MASTER),
  NETWORK_PREVIEW("POST", "/api/v1/networks/{task_type}/preview", VIEWER, MASTER),
  RUNS("GET", "/api/v1/runs", VIEWER, MASTER),
  RUN("GET", "/api/v1/runs/{run}", VIEWER, MASTER),
  RUN_REMOVE("DELETE", "/api/v1/runs/{run}", OWNER, MASTER, recorded(Code.RUN_DELETED)),
  RUN_ANNOTATE("PATCH", "/api/v1/runs/{run}", OWNER, MASTER),
  RUN_PAUSE("POST", "/api/v1/runs/{run}/pause", OWNER, MASTER),
  RUN_RESUME("POST", "/api/v1/runs/{run}/resume", OWNER, MASTER),
  RUN_CANCEL("POST", "/api/v1/runs/{run}/cancel", OWNER, MASTER, recorded(Code.RUN_CANCELLED)),
  RUN_STOP("POST", "/api/v1/runs/{run}/stop", OWNER, MASTER),
  RUN_STEER("POST", "/api/v1/runs/{run}/steer", OWNER, MASTER),
  RUN_PRIORITY("POST", "/api/v1/runs/{run}/priority", OWNER, MASTER),
  RUN_RETRY("POST", "/api/v1/runs/{run}/retry", MEMBER, MASTER, storing()),
  RUN_CONTINUE("POST", "/api/v1/runs/{run}/continue", MEMBER, MASTER, storing()),
  RUN_CLONE("POST", "/api/v1/runs/{run}/clone", MEMBER, MASTER, storing()),
  CLONE_PREVIEW("POST", "/api/v1/runs/{run}/clone/preview", VIEWER, MASTER),
  RUN_METRICS("GET", "/api/v1/runs/{run}/metrics", VIEWER, MASTER),
  RUN_NETWORK("GET", "/api/v1/runs/{run}/network", VIEWER, MASTER),
  RUN_CHANGES("GET", "/api/v1/runs/{run}/changes", VIEWER, MASTER),
  RUN_TIMELINE("GET", "/api/v1/runs/{run}/timeline", VIEWER, MASTER),
  RUN_REPORT("GET", "/api/v1/runs/{run}/report", VIEWER, MASTER),
  RUN_LOGS("GET", "/api/v1/runs/{run}/logs", VIEWER, MASTER),
  SCRIPT_BEGIN("POST", "/api/v1/scripts", MEMBER, MASTER, storing(), references("run")),
  SCRIPT_ARCHIVE_STORE("POST", "/api/v1/scripts/archives", MEMBER, MASTER, storing()),
  SCRIPT_ARCHIVE("GET", "/api/v1/scripts/archives/{archive}", MEMBER, MASTER),
  SCRIPT_BATCHES("POST", "/api/v1/runs/{run}/batches", OWNER, MASTER),
  SCRIPT_TRAINING("POST", "/api/v1/runs/{run}/trainings", OWNER, MASTER, storing()),
  SCRIPT_END("POST", "/api/v1/runs/{run}/end", OWNER, MASTER),
  SCRIPT_RANKS("POST", "/api/v1/runs/{run}/ranks", COMPUTER, MASTER),
  /** A rank has a ticket in place of a token. */
  HUB("GET", "/api/v1/hub", ANYONE, MASTER),
  RUN_SERIES("GET", "/api/v1/runs/{run}/series", VIEWER, MASTER),
  SERIES("GET", "/api/v1/series", VIEWER, MASTER, references("run")),
  RUN_MEDIA("GET", "/api/v1/runs/{run}/media", VIEWER, MASTER),
  RUN_MEDIA_STEP("GET", "/api/v1/runs/{run}/media/step", VIEWER, MASTER),
  SCRIPT_FILE("GET", "/api/v1/runs/{run}/file", VIEWER, MASTER),
  SCRIPT_FILE_STORE("PUT", "/api/v1/runs/{run}/file", OWNER, MASTER, storing()),
  SCRIPT_FILE_REMOVE("DELETE", "/api/v1/runs/{run}/file", OWNER, MASTER),
  SEARCHES("GET", "/api/v1/searches", VIEWER, MASTER),
  SEARCH_SUBMIT("POST", "/api/v1/searches", MEMBER, MASTER, storing()),
  SEARCH("GET", "/api/v1/searches/{search}", VIEWER, MASTER),
  SEARCH_REMOVE(
      "DELETE", "/api/v1/searches/{search}", OWNER, MASTER, recorded(Code.SEARCH_DELETED)),
  SEARCH_PAUSE("POST", "/api/v1/searches/{search}/pause", OWNER, MASTER),
  SEARCH_RESUME("POST", "/api/v1/searches/{search}/resume", OWNER, MASTER),
  SEARCH_CANCEL(
      "POST", "/api/v1/searches/{search}/cancel", OWNER, MASTER, recorded(Code.SEARCH_CANCELLED)),
  DATASETS("GET", "/api/v1/datasets", VIEWER, MASTER),
  DATASET_ADD("POST", "/api/v1/datasets", MEMBER, MASTER, storing()),
  DATASET_STORE_MNIST("POST", "/api/v1/datasets/mnist", MEMBER, MASTER),
  DATASET("GET", "/api/v1/datasets/{dataset}", VIEWER, MASTER),
  DATASET_REMOVE(
      "DELETE", "/api/v1/datasets/{dataset}", OWNER, MASTER, recorded(Code.DATASET_DELETED)),
  DATASET_WARM("POST", "/api/v1/datasets/{dataset}/warm", MEMBER, MASTER),
  DATASET_CHUNKS("GET", "/api/v1/datasets/{dataset}/chunks", VIEWER, MASTER),
  DATASET_ITEMS("GET", "/api/v1/datasets/{dataset}/items", VIEWER, MASTER, references("model")),
  DATASET_SAMPLES("GET", "/api/v1/datasets/{dataset}/samples", VIEWER, MASTER),
  DATASET_DEFAULTS("GET", "/api/v1/datasets/{dataset}/defaults", VIEWER, MASTER),
  DATASET_VERSIONS("GET", "/api/v1/datasets/{dataset}/versions", VIEWER, MASTER),
  DATASET_VERSION_ADD("POST", "/api/v1/datasets/{dataset}/versions", OWNER, MASTER),
  UPLOADS("GET", "/api/v1/uploads", VIEWER, MASTER),
  UPLOAD_STAGE("POST", "/api/v1/uploads", MEMBER, MASTER, storing()),
  UPLOAD("GET", "/api/v1/uploads/{upload}", VIEWER, MASTER),
  UPLOAD_CHANGE("PATCH", "/api/v1/uploads/{upload}", OWNER, MASTER),
  UPLOAD_PUBLISH("POST", "/api/v1/uploads/{upload}/publish", OWNER, MASTER),
  UPLOAD_DISCARD("DELETE", "/api/v1/uploads/{upload}", OWNER, MASTER),
  MODELS("GET", "/api/v1/models", VIEWER, MASTER),
  MODEL("GET", "/api/v1/models/{model}", VIEWER, MASTER),
  MODEL_CONTENT("GET", "/api/v1/models/{model}/content", VIEWER, MASTER),
  MODEL_REMOVE("DELETE", "/api/v1/models/{model}", OWNER, MASTER, recorded(Code.MODEL_DELETED)),
  MODEL_LABEL("PUT", "/api/v1/models/{model}/labels/{label}", OWNER, MASTER),
  MODEL_UNLABEL("DELETE", "/api/v1/models/{model}/labels/{label}", OWNER, MASTER),
  MODEL_THRESHOLD("PUT", "/api/v1/models/{model}/threshold", OWNER, MASTER),
  MODEL_PREDICT("POST", "/api/v1/models/{model}/predict", VIEWER, MASTER),
  MODEL_INPUTS("GET", "/api/v1/models/{model}/inputs", VIEWER, MASTER),
  MODEL_TEST_ITEMS("GET", "/api/v1/models/{model}/test-items", VIEWER, MASTER),
  MODEL_ASSESSMENT("GET", "/api/v1/models/{model}/assessment", VIEWER, MASTER),
  MODEL_IMPROVEMENT(
      "GET", "/api/v1/models/{model}/improvement", VIEWER, MASTER, references("since")),
  MODEL_SIMILAR("POST", "/api/v1/models/{model}/similar", VIEWER, MASTER),
  MODEL_CLIP("POST", "/api/v1/models/{model}/clip", VIEWER, MASTER),
  MODEL_EXPLANATION("POST", "/api/v1/models/{model}/explanation", VIEWER, MASTER),
  MODEL_ACTIVATIONS("POST", "/api/v1/models/{model}/activations", VIEWER, MASTER),
  MODEL_FILTERS("GET", "/api/v1/models/{model}/filters", VIEWER, MASTER),
  MODEL_PREDICTIONS("POST", "/api/v1/models/{model}/predictions", VIEWER, MASTER),
  MODEL_ONNX("GET", "/api/v1/models/{model}/onnx", VIEWER, MASTER),
  ENCODERS("GET", "/api/v1/encoders", VIEWER, MASTER),
  ENCODER("GET", "/api/v1/encoders/{encoder}", VIEWER, MASTER),
  ENCODER_FETCH("POST", "/api/v1/encoders/{encoder}/fetch", MEMBER, MASTER),
  ENCODER_CANCEL("POST", "/api/v1/encoders/{encoder}/cancel", ADMIN, MASTER),
  ENCODER_FILE("GET", "/api/v1/encoders/{encoder}/files/{file}", VIEWER, MASTER),
  ENCODER_FILE_STORE("PUT", "/api/v1/encoders/{encoder}/files/{file}", MEMBER, MASTER),
  EXPORT("GET", "/api/v1/export", VIEWER, MASTER, references("run", "model", "dataset")),
  IMPORT("POST", "/api/v1/import", ADMIN, MASTER),

  TOKENS("GET", "/api/v1/tokens", ADMIN, MASTER),
  TOKEN_CREATE("POST", "/api/v1/tokens", ADMIN, MASTER),
  TOKEN_REVOKE("DELETE", "/api/v1/tokens/{token}", ADMIN, MASTER, recorded(Code.TOKEN_REVOKED)),
  ME("GET", "/api/v1/me", VIEWER, MASTER),
  MY_RIGHTS("GET", "/api/v1/me/rights", VIEWER, MASTER),
  PEOPLE("GET", "/api/v1/people", VIEWER, MASTER),
  PERSON_SET("PUT", "/api/v1/people/{person}", ADMIN, MASTER, recorded(Code.PERSON_CHANGED)),
  PERSON_REMOVE("DELETE", "/api/v1/people/{person}", ADMIN, MASTER, recorded(Code.PERSON_REMOVED)),
  PERSON_TOKEN_CREATE(
      "POST", "/api/v1/people/{person}/tokens", ADMIN, MASTER, recorded(Code.PERSON_INVITED));

  /**
   * Marks a connection as coming from another computer. The gateway adds it to the start of each
   * connection that it forwards.
   */
  public static final String GATEWAY_HEADER = "X-Trainyard-Gateway";

  private final String method;
  private final String path;
  private final Caller caller;
  private final Answers answers;

  @SuppressWarnings("ImmutableEnumChecker") // Nothing changes the list.
  private final List<Trait> traits;

  Route(String method, String path, Caller caller, Answers answers, Trait... traits) {
    this.method = method;
    this.path = path;
    this.caller = caller;
    this.answers = answers;
    this.traits = List.of(traits);
  }

  public String method() {
    return method;
  }

  /** The path, with its parameters in braces. */
  public String path() {
    return path;
  }

  public Access access() {
    return caller == ANYONE ? Access.OPEN : Access.TOKEN;
  }

  /** The lowest rank that may call this route. */
  public Caller caller() {
    return caller;
  }

  /** Which nodes answer this route. A worker forwards the master's routes to a master. */
  public Answers answers() {
    return answers;
  }

  /** Whether a call stores new data, and so counts towards the caller's storage limit. */
  public boolean stores() {
    return traits.contains(storing());
  }

  /** The event that is recorded when a member of a team calls this route, if any. */
  public Optional<Code> event() {
    return traits(Trait.Recorded.class).map(Trait.Recorded::event).findFirst();
  }

  /** The query parameters that name a run, a model or a dataset. */
  public List<String> queryReferences() {
    return traits(Trait.References.class).flatMap(trait -> trait.parameters().stream()).toList();
  }

  private <T extends Trait> Stream<T> traits(Class<T> type) {
    return traits.stream().filter(type::isInstance).map(type::cast);
  }

  /**
   * Returns the path with its parameters replaced by these values, in order and percent-encoded.
   */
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

  /** Who may call a route. */
  public enum Caller {
    /** Needs no token. */
    ANYONE(Role.VIEWER),
    VIEWER(Role.VIEWER),
    MEMBER(Role.MEMBER),
    /** The member who owns the run, dataset or other resource in the path, or an admin. */
    OWNER(Role.MEMBER),
    ADMIN(Role.ADMIN),
    /**
     * The computer that hosts the cluster, or one that has joined it as a worker. People on other
     * computers are refused, whatever their role.
     */
    COMPUTER(Role.VIEWER);

    private final Role role;

    Caller(Role role) {
      this.role = role;
    }

    public Role leastRole() {
      return role;
    }
  }

  /** Which nodes answer a route without forwarding it. */
  public enum Answers {
    EVERY_NODE,
    MASTER,
    WORKER
  }
}
