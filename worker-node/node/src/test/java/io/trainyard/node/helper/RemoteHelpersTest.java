package io.trainyard.node.helper;

import java.util.Collections;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.Round;
import io.trainyard.engine.train.ShareResult;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemoteHelpersTest {
  private static final ExchangeKeys KEYS = new ExchangeKeys("run", 1);
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final NetworkState NETWORK =
      new NetworkState(new float[] {1, 2}, new float[] {3}, 7, 0);

  private final InMemoryExchange exchange = new InMemoryExchange();

  @Test
  void aFixedNumberOfWorkersHoldsIfFewerExist() {
    RemoteHelpers helpers = helpers(new WorkerLimit(8, true));
    tell(new HelperMessage.Available("worker-2", true));

    int shares = helpers.sharesOfNextRound(0);

    assertThat(shares).isEqualTo(8);
    assertThat(helpers.start(round(shares), NETWORK)).containsExactly(1);
  }

  @Test
  void withoutAFixedNumberOnlyExistingWorkersCount() {
    RemoteHelpers helpers = helpers(new WorkerLimit(8, false));
    tell(new HelperMessage.Available("worker-2", true));
    tell(new HelperMessage.Available("worker-3", false));

    assertThat(helpers.sharesOfNextRound(0)).isEqualTo(3);
  }

  @Test
  void onlyTheFirstAnswerToTheCurrentRoundCounts() {
    RemoteHelpers helpers = helpers(new WorkerLimit(3, true));
    tell(new HelperMessage.Available("worker-2", true));
    tell(new HelperMessage.Available("worker-3", true));
    helpers.sharesOfNextRound(0);
    helpers.start(round(3), NETWORK);
    answer(1, 1, 10);
    assertThat(helpers.awaitResult(PATIENCE, () -> false)).map(ShareResult::share).contains(1);

    helpers.start(round(3), NETWORK);
    answer(1, 2, 11);
    answer(2, 1, 20);
    answer(2, 1, 21);
    answer(2, 2, 30);

    assertThat(parameter(helpers)).contains(20f);
    assertThat(parameter(helpers)).contains(30f);
    assertThat(parameter(helpers)).isEmpty();
  }

  /** The run goes on with fewer workers instead of waiting for the slow one in each round. */
  @Test
  void aWorkerThatIsAlwaysTooSlowNoLongerCounts() {
    RemoteHelpers helpers = helpers(new WorkerLimit(8, false));
    tell(new HelperMessage.Available("worker-2", true));
    int shares = helpers.sharesOfNextRound(0);
    assertThat(shares).isEqualTo(2);

    for (int second = 0; second < 150; second++) {
      helpers.start(round(shares), NETWORK);
      helpers.awaitResult(PATIENCE, () -> false);
      exchange.clock.addAndGet(Duration.ofSeconds(1).toNanos());
      tell(new HelperMessage.Available("worker-2", true));
      shares = helpers.sharesOfNextRound(shares);
    }

    assertThat(shares).isEqualTo(1);
  }

  private RemoteHelpers helpers(WorkerLimit limit) {
    return new RemoteHelpers(
        exchange, KEYS, limit, "worker-1", 32, workers -> {}, exchange.clock::get);
  }

  private static Round round(int shares) {
    return new Round(1, 0, shares, Collections.nCopies(10, 0.001));
  }

  private static Optional<Float> parameter(RemoteHelpers helpers) {
    return helpers.awaitResult(PATIENCE, () -> false).map(result -> result.parameters()[0]);
  }

  private void tell(HelperMessage message) {
    exchange.push(KEYS.owner(), new HelperPacket(message).encode());
  }

  private void answer(long round, int share, float parameter) {
    HelperMessage learned = new HelperMessage.Learned("worker-2", round, share, new double[10]);
    exchange.push(KEYS.owner(), new HelperPacket(learned, new float[] {parameter, 0}).encode());
  }
}
