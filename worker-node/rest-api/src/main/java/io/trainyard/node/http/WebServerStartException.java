package io.trainyard.node.http;

/** The web server cannot start. The message is one sentence that says what to do. */
public final class WebServerStartException extends RuntimeException {
  WebServerStartException(String message, Throwable cause) {
    super(message, cause);
  }
}
