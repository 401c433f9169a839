package io.trainyard.store.redis;

import io.lettuce.core.RedisURI;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import io.trainyard.system.port.PortOwners;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The address of Redis.
 *
 * @param uri with the user name and password if Redis needs them; {@code rediss} stands for TLS
 * @param timeout for a command, after which Cassandra is asked instead
 * @param onlyOwn whether to refuse a Redis that another user of this computer runs
 */
public record RedisSettings(URI uri, Duration timeout, boolean onlyOwn) {
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMillis(250);

  /** Four chunks take this long at 2 Mbit/s. Asking Cassandra sooner would fetch them twice. */
  public static final Duration SLOW_LINK_TIMEOUT = Duration.ofSeconds(90);

  /** By default, the client would wait for up to 30 s after Redis can be reached again. */
  private static final Delay RECONNECT_DELAY =
      Delay.exponential(Duration.ofMillis(50), Duration.ofSeconds(1), 2, TimeUnit.MILLISECONDS);

  public RedisURI address(Duration commandTimeout) {
    RedisURI address = RedisURI.create(uri);
    address.setTimeout(commandTimeout);
    return address;
  }

  /** The threads and connections of a client. Whoever builds them must also shut them down. */
  public ClientResources.Builder resources() {
    ClientResources.Builder resources = ClientResources.builder().reconnectDelay(RECONNECT_DELAY);
    return onlyOwn
        ? resources.nettyCustomizer(new PeerCheck(PortOwners.ofThisComputer()))
        : resources;
  }

  /** Leaves out the password. */
  @Override
  public String toString() {
    return "RedisSettings[" + uri.getHost() + ":" + uri.getPort() + "]";
  }
}
