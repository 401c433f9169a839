package io.trainyard.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.cache.Inbox;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(RealServicesExtension.class)
@Tag("long")
class RedisInboxIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final byte[] VALUE = {1, 2, 3};

  @Test
  void earlierAndLaterValuesArriveOnceAndInOrder(RealServices services) {
    try (RedisExchange exchange = exchange(services);
        Inbox inbox = exchange.listen("ordered")) {
      exchange.push("ordered", VALUE);
      assertThat(inbox.poll(PATIENCE)).contains(VALUE);

      for (byte value = 0; value < 100; value++) {
        exchange.push("ordered", new byte[] {value});
      }

      for (byte value = 0; value < 100; value++) {
        assertThat(inbox.poll(PATIENCE)).contains(new byte[] {value});
      }
      assertThat(inbox.poll(Duration.ZERO)).isEmpty();
    }
  }

  @Test
  void aClosedInboxTakesNoMoreValues(RealServices services) {
    try (RedisExchange exchange = exchange(services)) {
      try (Inbox inbox = exchange.listen("closed")) {
        assertThat(inbox.poll(Duration.ZERO)).isEmpty();
        awaitBlockedClients(services, true);
      }
      awaitBlockedClients(services, false);

      exchange.push("closed", VALUE);

      assertThat(exchange.pop("closed", Duration.ZERO)).contains(VALUE);
    }
  }

  @Test
  void anOutageIsReportedAndALaterPollConnectsAgain(RealServices services) {
    try (RedisExchange exchange = exchange(services);
        Inbox inbox = exchange.listen("outage")) {
      assertThat(inbox.poll(Duration.ZERO)).isEmpty();

      services.killRedis();
      try {
        await()
            .untilAsserted(() ->
                assertThatThrownBy(() -> inbox.poll(Duration.ZERO))
                    .isInstanceOf(ExchangeException.class));
        assertThatThrownBy(() -> inbox.poll(Duration.ZERO)).isInstanceOf(ExchangeException.class);
      } finally {
        services.startRedis();
      }

      exchange.push("outage", VALUE);
      assertThat(inbox.poll(PATIENCE)).contains(VALUE);
    }
  }

  private static void awaitBlockedClients(RealServices services, boolean any) {
    services.inRedis(redis ->
        await().until(() -> redis.sync().info("clients").contains("blocked_clients:0") != any));
  }

  private static RedisExchange exchange(RealServices services) {
    return new RedisExchange(services.redisSettings(Duration.ofSeconds(5)));
  }
}
