package io.trainyard.node.config;

/** The settings are invalid. The message is one sentence that names the setting. */
public final class ConfigException extends RuntimeException {
  ConfigException(String message) {
    super(message);
  }

  ConfigException(String message, Throwable cause) {
    super(message, cause);
  }
}
