package io.trainyard.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.resource.ClientResources;
import io.trainyard.system.port.PortOwners;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerCheckTest {
  /** As Linux lists a program that listens on another port. */
  private static final String UNRELATED =
      "  sl  local_address rem_address   st\n"
          + "   0: 00000000:0001 00000000:0000 0A 00000000:00000000 00:00000000 00000000"
          + " 0        0 92 1 000000000cc32681 100 0 0 10 0\n";

  @Test
  void theUsersOwnRedisGetsALogin() throws IOException {
    assertThat(firstByteSent(PortOwners.ofThisComputer())).isPositive();
  }

  @Test
  void anotherRedisGetsNothing(@TempDir Path processes) throws IOException {
    Files.createDirectory(processes.resolve("net"));
    Files.writeString(processes.resolve("net/tcp"), UNRELATED);
    assertThat(firstByteSent(new PortOwners(processes))).isNegative();
  }

  /** Returns -1 if the client closes the connection before it sends anything. */
  private static int firstByteSent(PortOwners owners) throws IOException {
    ClientResources resources =
        ClientResources.builder().nettyCustomizer(new PeerCheck(owners)).build();
    try (ServerSocket redis = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      RedisURI uri = RedisURI.create("redis://user:hush@127.0.0.1:" + redis.getLocalPort());
      RedisClient client = RedisClient.create(resources, uri);
      var _ = client.connectAsync(ByteArrayCodec.INSTANCE, uri);
      try (Socket connection = redis.accept()) {
        return connection.getInputStream().read();
      } finally {
        client.shutdown(Duration.ZERO, Duration.ofSeconds(2));
      }
    } finally {
      resources.shutdown(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
  }
}
