package io.trainyard.node.config;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Settings of Kafka clients from a file such as {@code client.properties}, which Kafka's own tools
 * can read, too.
 */
public record KafkaClientProperties(Path file, Map<String, String> values) {
  public KafkaClientProperties {
    values = Map.copyOf(values);
  }

  static KafkaClientProperties read(Path file) {
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      properties.load(reader);
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException("it must be a readable properties file", e);
    }
    Map<String, String> values = new TreeMap<>();
    properties.stringPropertyNames().forEach(n -> values.put(n, properties.getProperty(n)));
    return new KafkaClientProperties(file, values);
  }

  /** Leaves out the values, which can contain a password. */
  @Override
  public String toString() {
    return file.toString();
  }
}
