package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.parallel.AveragedNumbers;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShareMetrics;
import io.trainyard.node.helper.ledger.WorkLedger;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemoteHelpersTest {
  private static final ExchangeKeys KEYS = new ExchangeKeys("run", 1);
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final NetworkState NETWORK =
      new NetworkState(FloatArray.of(new float[] {1, 2}), FloatArray.of(new float[] {3}), 7, 0);

  private final InMemoryExchange exchange = new InMemoryExchange();

  @Test
  void aFixedNumberOfWorkersHoldsIfFewerExist() {
    RemoteHelpers helpers = helpers(8);
    tell(new HelperMessage.Available("worker-2", true));

    int shares = helpers.sharesOfNextRound(0);

    assertThat(shares).isEqualTo(8);
    assertThat(helpers.start(round(shares), NETWORK)).isEqualTo(1);
  }

  @Test
  void onlyAnswersToTheCurrentRoundCount() {
    RemoteHelpers helpers = ready(3);
    helpers.start(round(3), NETWORK);
    answer(1, 1, 10);
    assertThat(parameter(helpers, 1)).contains(10f);

    helpers.start(round(3), NETWORK);
    answer(1, 2, 11);
    answer(2, 1, 20);

    assertThat(parameter(helpers, 2)).isEmpty();
    assertThat(parameter(helpers, 1)).contains(20f);
  }

  @Test
  void aResultThatRedisHasEvictedIsMissing() {
    RemoteHelpers helpers = ready(2);
    helpers.start(round(2), NETWORK);
    answer(1, 1, 10);

    exchange.values.clear();

    assertThat(parameter(helpers, 1)).isEmpty();
  }

  @Test
  void theExchangeHoldsOnlyTheCurrentRoundAndNothingAtTheEnd() {
    RemoteHelpers helpers = ready(2);
    helpers.start(round(2), NETWORK);
    answer(1, 1, 10);

    helpers.start(round(2), NETWORK);
    assertThat(exchange.values.keySet()).hasSize(2).allMatch(key -> key.contains(":run:1:2:"));

    helpers.close();
    assertThat(exchange.values).isEmpty();
  }

  @Test
  void theLossesOfADivergedShareArrive() {
    RemoteHelpers helpers = ready(2);
    helpers.start(round(2), NETWORK);
    double[] losses = {1.5, Double.POSITIVE_INFINITY, Double.NaN};
    AveragedNumbers result = new AveragedNumbers(NETWORK);
    KEYS.result(1, 1, result.length()).store(exchange, result::get);
    tell(new HelperMessage.Learned("worker-2", 1, 1, ShareMetrics.ofLosses(losses)));

    assertThat(
            helpers
                .awaitResult(1, PATIENCE, () -> false, (first, block, length) -> {})
                .orElseThrow()
                .losses())
        .isEqualTo(losses);
  }

  private RemoteHelpers helpers(int count) {
    return new RemoteHelpers(
        exchange,
        KEYS,
        count,
        new WorkLedger("worker-1", id -> id, line -> {}),
        new SharedData(32, 0),
        workers -> {},
        exchange.clock::get);
  }

  private static Round round(int shares) {
    return new Round(1, 0, shares, Collections.nCopies(10, 0.001));
  }

  private RemoteHelpers ready(int workers) {
    RemoteHelpers helpers = helpers(workers);
    for (int worker = 2; worker <= workers; worker++) {
      tell(new HelperMessage.Available("worker-" + worker, true));
    }
    helpers.sharesOfNextRound(0);
    return helpers;
  }

  /** The first parameter of a share's result. */
  private static Optional<Float> parameter(RemoteHelpers helpers, int share) {
    FloatArray result = FloatArray.allocate(3);
    return helpers
        .awaitResult(share, PATIENCE, () -> false, result::put)
        .map(metrics -> result.toArray()[0]);
  }

  private void tell(HelperMessage message) {
    exchange.push(KEYS.owner(), message.encode());
  }

  private void answer(long round, int share, float parameter) {
    AveragedNumbers result =
        new AveragedNumbers(
            new NetworkState(
                FloatArray.of(new float[] {parameter, 0}), NETWORK.optimizerState(), 0, 0));
    KEYS.result(round, share, result.length()).store(exchange, result::get);
    tell(
        new HelperMessage.Learned("worker-2", round, share, ShareMetrics.ofLosses(new double[10])));
  }
}
