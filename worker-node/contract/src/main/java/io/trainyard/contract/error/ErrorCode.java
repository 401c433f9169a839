package io.trainyard.contract.error;

import io.trainyard.contract.internal.text.Sentences;

/** The stable error codes of REST answers, each with its HTTP status and title. */
public enum ErrorCode {
  INVALID_REQUEST(400, ErrorType.USER),
  UNKNOWN_MODEL_TYPE(400, ErrorType.USER),
  INVALID_HYPERPARAMETER(400, ErrorType.USER),
  UNSUPPORTED_SHAPE(400, ErrorType.USER),
  INVALID_EVENT_ID(400, ErrorType.USER),
  UNAUTHORIZED(401, ErrorType.USER),
  FORBIDDEN(403, ErrorType.USER),
  FORBIDDEN_ORIGIN(403, ErrorType.USER),
  NOT_FOUND(404, ErrorType.USER),
  RUN_NOT_FOUND(404, ErrorType.USER),
  SEARCH_NOT_FOUND(404, ErrorType.USER),
  DATASET_NOT_FOUND(404, ErrorType.USER),
  UPLOAD_NOT_FOUND(404, ErrorType.USER),
  MODEL_NOT_FOUND(404, ErrorType.USER),
  WORKER_NOT_FOUND(404, ErrorType.USER),
  PERSON_NOT_FOUND(404, ErrorType.USER),
  TOKEN_NOT_FOUND(404, ErrorType.USER),
  METHOD_NOT_ALLOWED(405, ErrorType.USER),
  ILLEGAL_TRANSITION(409, ErrorType.USER),
  IN_USE(409, ErrorType.USER),
  NAME_TAKEN(409, ErrorType.USER),
  VERSION_CONFLICT(409, ErrorType.USER),
  BODY_TOO_LARGE(413, ErrorType.USER),
  UNSUPPORTED_MEDIA_TYPE(415, ErrorType.USER),
  MISDIRECTED_HOST(421, ErrorType.USER),
  INVALID_DATASET(422, ErrorType.USER),
  INVALID_EXPORT(422, ErrorType.USER),
  INVALID_ITEM(422, ErrorType.USER),
  MODEL_TOO_LARGE(422, ErrorType.USER),
  IDEMPOTENCY_CONFLICT(422, ErrorType.USER),
  TOO_MANY_STREAMS(429, ErrorType.RESOURCES),
  INTERNAL(500, ErrorType.INTERNAL),
  OUTCOME_UNKNOWN(503, ErrorType.EXTERNAL),
  KAFKA_UNAVAILABLE(503, ErrorType.EXTERNAL),
  CASSANDRA_UNAVAILABLE(503, ErrorType.EXTERNAL),
  REDIS_UNAVAILABLE(503, ErrorType.EXTERNAL),
  MASTER_UNAVAILABLE(503, ErrorType.EXTERNAL),
  NOT_READY(503, ErrorType.EXTERNAL),
  MNIST_UNAVAILABLE(503, ErrorType.EXTERNAL),
  UPGRADE_NEEDED(503, ErrorType.INTERNAL),
  BUSY(503, ErrorType.RESOURCES),
  INSUFFICIENT_STORAGE(507, ErrorType.RESOURCES);

  private final int status;
  private final ErrorType type;

  ErrorCode(int status, ErrorType type) {
    this.status = status;
    this.type = type;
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
    return Sentences.PLAIN.get("error." + name());
  }
}
