package io.trainyard.desktop.live;

import io.trainyard.contract.error.TrainyardException;
import java.net.URI;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;

/**
 * Connects with Kafka brokers, unless another user has taken the port of one.
 *
 * @param ownerCheck throws a TrainyardException if a broker must not get the password
 */
record KafkaReaderFactory(Consumer<URI> ownerCheck) implements RunDataReader.Factory {
  @Override
  public RunDataReader open(RunDataReader.Location location) {
    try {
      location.brokers().forEach(broker -> ownerCheck.accept(URI.create("kafka://" + broker)));
    } catch (TrainyardException e) {
      throw new KafkaException(e.getMessage(), e);
    }
    return new KafkaRunDataReader(location);
  }
}
