package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.item.parts.PartSchedule;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.node.helper.ledger.WorkLedger;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FixedHelperCoordinatorTest {
  private static final ExchangeKeys KEYS = new ExchangeKeys("run", 1);
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final NetworkState NETWORK =
      new NetworkState(FloatArray.of(new float[] {1, 2}), FloatArray.of(new float[] {3}), 7, 0);

  private final InMemoryExchange exchange = new InMemoryExchange();

  @Test
  void aFixedNumberOfWorkersHoldsIfFewerExist() {
    FixedHelperCoordinator helpers = helpers(8);
    tell(new HelperMessage.Available("worker-2", true, PartSchedule.Holding.UNKNOWN));

    int shards = helpers.refreshAndCountWorkers(0);

    assertThat(shards).isEqualTo(8);
    assertThat(helpers.startRound(round(shards), NETWORK)).isEqualTo(1);
  }

  @Test
  void onlyResultsOfTheCurrentRoundCount() {
    FixedHelperCoordinator helpers = ready(3);
    helpers.startRound(round(3), NETWORK);
    answer(1, 1, 10);
    assertThat(parameter(helpers, 1)).contains(10f);

    helpers.startRound(round(3), NETWORK);
    answer(1, 2, 11);
    answer(2, 1, 20);

    assertThat(parameter(helpers, 2)).isEmpty();
    assertThat(parameter(helpers, 1)).contains(20f);
  }

  @Test
  void aResultThatRedisHasEvictedIsMissing() {
    FixedHelperCoordinator helpers = ready(2);
    helpers.startRound(round(2), NETWORK);
    answer(1, 1, 10);

    exchange.values.clear();

    assertThat(parameter(helpers, 1)).isEmpty();
  }

  @Test
  void theExchangeHoldsOnlyTheCurrentRoundAndNothingAtTheEnd() {
    FixedHelperCoordinator helpers = ready(2);
    helpers.startRound(round(2), NETWORK);
    answer(1, 1, 10);

    helpers.startRound(round(2), NETWORK);
    assertThat(exchange.values.keySet()).hasSize(2).allMatch(key -> key.contains(":run:1:2:"));

    helpers.close();
    assertThat(exchange.values).isEmpty();
  }

  @Test
  void theLossesOfADivergedShardArrive() {
    FixedHelperCoordinator helpers = ready(2);
    helpers.startRound(round(2), NETWORK);
    double[] losses = {1.5, Double.POSITIVE_INFINITY, Double.NaN};
    storeResult(1, 1, 1);
    tell(new HelperMessage.FixedShardResult("worker-2", 1, 1, ShardMetrics.ofLosses(losses)));

    assertThat(
            helpers
                .awaitResult(1, PATIENCE, () -> false, (first, block, length) -> {})
                .orElseThrow()
                .losses())
        .isEqualTo(losses);
  }

  private FixedHelperCoordinator helpers(int count) {
    return new FixedHelperCoordinator(
        exchange,
        KEYS,
        count,
        new WorkLedger("worker-1", id -> id, line -> {}),
        new BatchingConfig(32, 0),
        workers -> {},
        exchange.clock::get);
  }

  private static Round round(int shards) {
    return new Round(1, 0, shards, Collections.nCopies(10, 0.001), false);
  }

  private FixedHelperCoordinator ready(int workers) {
    FixedHelperCoordinator helpers = helpers(workers);
    for (int worker = 2; worker <= workers; worker++) {
      tell(new HelperMessage.Available("worker-" + worker, true, PartSchedule.Holding.UNKNOWN));
    }
    helpers.refreshAndCountWorkers(0);
    return helpers;
  }

  /** The first parameter of a shard's result. */
  private static Optional<Float> parameter(FixedHelperCoordinator helpers, int shard) {
    FloatArray result = FloatArray.allocate(4);
    return helpers
        .awaitResult(shard, PATIENCE, () -> false, result::put)
        .map(metrics -> result.toArray()[0]);
  }

  private void tell(HelperMessage message) {
    exchange.push(KEYS.ownerInbox(), message.encode());
  }

  private void storeResult(long round, int shard, float parameter) {
    FloatArray result = FloatArray.of(new float[] {parameter, 0, 3, 0});
    KEYS.result(round, shard, result.length()).store(exchange, result::get);
  }

  private void answer(long round, int shard, float parameter) {
    storeResult(round, shard, parameter);
    tell(
        new HelperMessage.FixedShardResult(
            "worker-2", round, shard, ShardMetrics.ofLosses(new double[10])));
  }
}
