package io.trainyard.localcluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The user name and the password with which the members of a local cluster log in to Kafka,
 * Cassandra and Redis.
 *
 * @param password letters, digits, dashes and underscores only, so that no configuration file needs
 *     to escape it
 */
public record ServiceLogin(String user, String password) {
  public static final String USER = "trainyard";
  private static final String KAFKA_MODULE =
      "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\""
          + " password=\"%s\"%s;";

  public Map<String, String> kafkaClient() {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("security.protocol", "SASL_PLAINTEXT");
    settings.put("sasl.mechanism", "PLAIN");
    settings.put("sasl.jaas.config", KAFKA_MODULE.formatted(user, password, ""));
    return settings;
  }

  /** Returns the settings with which a broker logs in to others and admits clients. */
  public String kafkaServer() {
    return KAFKA_MODULE.formatted(user, password, " user_%s=\"%s\"".formatted(user, password));
  }

  /** Adds the login to an address such as {@code redis://127.0.0.1:6379}. */
  public String in(String redisUri) {
    return redisUri.replaceFirst("://", "://" + user + ":" + password + "@");
  }

  @Override
  public String toString() {
    return "ServiceLogin[" + user + "]";
  }

  /** Returns the length and the message of SASL PLAIN (RFC 4616), for Kafka and Cassandra. */
  public byte[] saslPlain() {
    byte[] plain = ("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(Integer.BYTES + plain.length)
        .putInt(plain.length)
        .put(plain)
        .array();
  }
}
