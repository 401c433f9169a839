package io.trainyard.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.store.cache.ExchangeException;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(RealServicesExtension.class)
@Tag("long")
class RedisExchangeIT {
  private static final byte[] VALUE = {1, 2, 3};

  @Test
  void everyShortWaitEnds(RealServices services) {
    try (RedisExchange exchange = exchange(services)) {
      for (long micros : new long[] {-1, 0, 1, 999, 1_000, 1_999, 2_000, 3_000}) {
        assertThat(exchange.pop("empty", Duration.ofNanos(micros * 1_000))).isEmpty();
      }
    }
  }

  @Test
  void aShortWaitTakesAValueThatIsThere(RealServices services) {
    try (RedisExchange exchange = exchange(services)) {
      exchange.push("filled", VALUE);

      assertThat(exchange.pop("filled", Duration.ofMillis(1))).contains(VALUE);
    }
  }

  @Test
  void replacesAConnectionOnWhichACommandHangs(RealServices services) {
    try (RedisExchange exchange = exchange(services)) {
      // Redis still waits when the client gives up.
      CompletableFuture<?> hanging =
          CompletableFuture.runAsync(
              () -> exchange.pop("silent", Duration.ofHours(1)), DaemonThreads.perTask("test"));
      services.inRedis(redis ->
          await().until(() -> !redis.sync().info("clients").contains("blocked_clients:0")));
      assertThatThrownBy(() -> exchange.get("behind")).isInstanceOf(ExchangeException.class);
      assertThatThrownBy(hanging::join).hasCauseInstanceOf(ExchangeException.class);

      exchange.put("later", VALUE);

      assertThat(exchange.get("later")).contains(VALUE);
    }
  }

  /** A worker that stops closes it, even if its training thread is still busy with a job. */
  @Test
  void aClosedExchangeFailsLikeALostRedis(RealServices services) {
    RedisExchange exchange = exchange(services);
    assertThat(exchange.get("unknown")).isEmpty();

    exchange.close();

    assertThatThrownBy(() -> exchange.push("late", VALUE)).isInstanceOf(ExchangeException.class);
    assertThatThrownBy(() -> exchange.claim("late", "worker-1", Duration.ofSeconds(1)))
        .isInstanceOf(ExchangeException.class);
  }

  private static RedisExchange exchange(RealServices services) {
    return new RedisExchange(services.redisSettings(Duration.ofSeconds(5)));
  }
}
