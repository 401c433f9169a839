package io.trainyard.node.helper;

import static org.awaitility.Awaitility.await;

import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.Optional;

/** A helper's connection to the exchange that remembers which offers the helper has sent. */
final class OffersOfHelp implements WorkerExchange {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final WorkerExchange exchange;
  private volatile boolean offered;
  private volatile boolean ready;

  OffersOfHelp(WorkerExchange exchange) {
    this.exchange = exchange;
  }

  /**
   * Waits until the helper has offered its help.
   *
   * @param loaded whether it must also have loaded the data
   */
  void awaitOffer(boolean loaded) {
    await().atMost(LIMIT).until(() -> loaded ? ready : offered);
  }

  @Override
  public void push(String list, byte[] value) {
    exchange.push(list, value);
    if (HelperMessage.decode(value) instanceof HelperMessage.Available available) {
      offered = true;
      ready = available.ready();
    }
  }

  @Override
  public void put(String key, byte[] value) {
    exchange.put(key, value);
  }

  @Override
  public Optional<byte[]> get(String key) {
    return exchange.get(key);
  }

  @Override
  public Optional<byte[]> pop(String list, Duration timeout) {
    return exchange.pop(list, timeout);
  }

  @Override
  public void delete(String... keys) {
    exchange.delete(keys);
  }

  @Override
  public boolean claim(String key, String holder, Duration time) {
    throw new AssertionError("rounds of training claim no jobs");
  }
}
