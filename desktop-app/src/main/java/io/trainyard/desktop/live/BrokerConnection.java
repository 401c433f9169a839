package io.trainyard.desktop.live;

import io.trainyard.desktop.live.RunDataReader.Location;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The connection of a feed to the Kafka brokers. For one thread, except {@link #wakeUp}. */
final class BrokerConnection {
  private static final Logger LOG = LoggerFactory.getLogger(BrokerConnection.class);

  private final RunDataReader.Factory factory;
  private final AtomicReference<@Nullable RunDataReader> reader = new AtomicReference<>();
  private boolean lost;

  BrokerConnection(RunDataReader.Factory factory) {
    this.factory = factory;
  }

  /** Opens a reader at a location. Returns null if no broker answers within the limit. */
  @Nullable RunDataReader open(Location location, Duration limit) {
    RunDataReader records = null;
    try {
      records = factory.open(location);
      reader.set(records);
      records.seekToStart(limit);
      lost = false;
      return records;
    } catch (KafkaException e) {
      // The host name is unknown, the network does not answer, or wakeUp was called.
      LOG.atLevel(lost ? Level.DEBUG : Level.INFO)
          .addKeyValue("why", e.getMessage())
          .log("No Kafka broker is reachable; the master delivers live data");
      lost = true;
      reader.set(null);
      if (records != null) {
        records.close();
      }
      return null;
    }
  }

  /** Whether the last attempt to read from the brokers failed. */
  boolean isLost() {
    return lost;
  }

  void lost(KafkaException why) {
    LOG.atInfo()
        .addKeyValue("why", why.getMessage())
        .log("The connection to the Kafka brokers was lost");
    lost = true;
  }

  /** Forgets the reader, after it has been closed. */
  void release() {
    reader.set(null);
  }

  /** Interrupts a blocking call of the open reader. Safe for any thread. */
  void wakeUp() {
    RunDataReader reading = reader.get();
    if (reading != null) {
      reading.wakeUp();
    }
  }

  /**
   * Removes loopback addresses ({@code host:port}) if the master is on another computer, because
   * here they would lead to other programs.
   */
  static List<String> reachable(List<String> brokers, URI master) {
    return isLoopback(master.getHost())
        ? brokers
        : brokers.stream()
            .filter(broker -> !isLoopback(broker.substring(0, broker.lastIndexOf(':'))))
            .toList();
  }

  private static boolean isLoopback(String host) {
    return host.equalsIgnoreCase("localhost")
        || host.startsWith("127.")
        || host.matches("\\[?::1]?");
  }
}
