package io.trainyard.node.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Settings of Kafka clients from a file such as {@code client.properties}, which Kafka's own tools
 * can read, too.
 */
public record KafkaClientProperties(Path file, Map<String, String> values) {
  public KafkaClientProperties {
    values = Map.copyOf(values);
  }

  static KafkaClientProperties read(Path file) {
    try {
      return new KafkaClientProperties(file, ConfigLoader.readProperties(file));
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException("it must be a readable properties file", e);
    }
  }

  /** Leaves out the values, which can contain a password. */
  @Override
  public String toString() {
    return file.toString();
  }
}
