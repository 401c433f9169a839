package io.trainyard.contract.error;

/** The stable error codes of REST answers, each with its HTTP status and title. */
public enum ErrorCode {
  INVALID_REQUEST(400, ErrorType.USER, "The request is not valid"),
  UNKNOWN_MODEL_TYPE(400, ErrorType.USER, "There is no such model type"),
  INVALID_HYPERPARAMETER(400, ErrorType.USER, "A hyperparameter is out of range"),
  UNSUPPORTED_SHAPE(400, ErrorType.USER, "The model does not support items of this shape"),
  INVALID_EVENT_ID(400, ErrorType.USER, "The Last-Event-ID is not from this stream"),
  UNAUTHORIZED(401, ErrorType.USER, "The access token is missing or wrong"),
  FORBIDDEN_ORIGIN(403, ErrorType.USER, "Requests from this origin are not allowed"),
  NOT_FOUND(404, ErrorType.USER, "There is no such route"),
  RUN_NOT_FOUND(404, ErrorType.USER, "There is no such run"),
  SEARCH_NOT_FOUND(404, ErrorType.USER, "There is no such search"),
  DATASET_NOT_FOUND(404, ErrorType.USER, "There is no such dataset"),
  UPLOAD_NOT_FOUND(404, ErrorType.USER, "There is no such upload"),
  MODEL_NOT_FOUND(404, ErrorType.USER, "There is no such model"),
  WORKER_NOT_FOUND(404, ErrorType.USER, "There is no such worker"),
  TOKEN_NOT_FOUND(404, ErrorType.USER, "There is no such token"),
  METHOD_NOT_ALLOWED(405, ErrorType.USER, "The route does not support this method"),
  ILLEGAL_TRANSITION(409, ErrorType.USER, "The run's state does not allow this"),
  IN_USE(409, ErrorType.USER, "It is still in use"),
  NAME_TAKEN(409, ErrorType.USER, "The name is already taken"),
  BODY_TOO_LARGE(413, ErrorType.USER, "The body is too large"),
  UNSUPPORTED_MEDIA_TYPE(415, ErrorType.USER, "The body's media type is not supported"),
  MISDIRECTED_HOST(421, ErrorType.USER, "This node does not answer to this host name"),
  INVALID_DATASET(422, ErrorType.USER, "The dataset cannot be read"),
  INVALID_EXPORT(422, ErrorType.USER, "The export cannot be read"),
  INVALID_ITEM(422, ErrorType.USER, "The item does not fit this model"),
  MODEL_TOO_LARGE(422, ErrorType.USER, "The model is too large for predictions on this node"),
  IDEMPOTENCY_CONFLICT(422, ErrorType.USER, "The idempotency key belongs to another request"),
  TOO_MANY_STREAMS(429, ErrorType.RESOURCES, "Too many streams are open"),
  INTERNAL(500, ErrorType.INTERNAL, "An internal error occurred"),
  OUTCOME_UNKNOWN(503, ErrorType.EXTERNAL, "The request may or may not have taken effect"),
  KAFKA_UNAVAILABLE(503, ErrorType.EXTERNAL, "Kafka does not answer"),
  CASSANDRA_UNAVAILABLE(503, ErrorType.EXTERNAL, "Cassandra does not answer"),
  REDIS_UNAVAILABLE(503, ErrorType.EXTERNAL, "Redis does not answer"),
  MASTER_UNAVAILABLE(503, ErrorType.EXTERNAL, "No master answers"),
  NOT_READY(503, ErrorType.EXTERNAL, "The node is still starting"),
  MNIST_UNAVAILABLE(503, ErrorType.EXTERNAL, "MNIST is not available"),
  UPGRADE_NEEDED(503, ErrorType.INTERNAL, "The cluster uses a newer protocol than this node"),
  BUSY(503, ErrorType.RESOURCES, "The node is busy"),
  INSUFFICIENT_STORAGE(507, ErrorType.RESOURCES, "There is not enough free disk space");

  private final int status;
  private final ErrorType type;
  private final String title;

  ErrorCode(int status, ErrorType type, String title) {
    this.status = status;
    this.type = type;
    this.title = title;
  }

  /** The HTTP status of answers with this code. */
  public int status() {
    return status;
  }

  public ErrorType type() {
    return type;
  }

  /** A short description, always the same for a code. */
  public String title() {
    return title;
  }
}
