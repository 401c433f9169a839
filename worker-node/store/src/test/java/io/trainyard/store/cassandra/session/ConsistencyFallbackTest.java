package io.trainyard.store.cassandra.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ConsistencyFallbackTest {
  private final ConsistencyFallback fallback = new ConsistencyFallback(2);
  private final List<Boolean> asked = new ArrayList<>();

  private QuorumResult<String> ask(CompletionStage<String> quorum, CompletionStage<String> one) {
    return fallback
        .execute(wantsQuorum -> {
          asked.add(wantsQuorum);
          return wantsQuorum ? quorum : one;
        })
        .toCompletableFuture()
        .join();
  }

  private static CompletableFuture<String> fails(RuntimeException failure) {
    return CompletableFuture.failedFuture(failure);
  }

  private static CompletableFuture<String> succeeds(String answer) {
    return CompletableFuture.completedFuture(answer);
  }

  @Test
  void triesAQuorumFirst() {
    assertThat(ask(succeeds("all"), succeeds("one"))).isEqualTo(new QuorumResult<>("all", true));
    assertThat(asked).containsExactly(true);
    assertThat(fallback.isDegraded()).isFalse();
  }

  @Test
  void fallsBackToOneNodeWithoutAQuorum() {
    assertThat(ask(fails(new DriverTimeoutException("2 s")), succeeds("one")))
        .isEqualTo(new QuorumResult<>("one", false));
    assertThat(fallback.isDegraded()).isTrue();
  }

  @Test
  void staysWithOneNodeUntilAProbeReachesAQuorum() {
    ask(fails(new NoNodeAvailableException()), succeeds("one"));
    asked.clear();

    fallback.probeQuorum(() -> fails(new DriverTimeoutException("2 s")));
    ask(succeeds("all"), succeeds("one"));
    fallback.probeQuorum(() -> succeeds("a quorum"));
    ask(succeeds("all"), succeeds("one"));

    assertThat(asked).containsExactly(false, true);
  }

  @Test
  void sendsOneProbeAtATimeAndOnlyAfterAFallback() {
    AtomicInteger probes = new AtomicInteger();
    CompletableFuture<String> slow = new CompletableFuture<>();
    fallback.probeQuorum(() -> succeeds("not needed, " + probes.incrementAndGet()));
    ask(fails(new NoNodeAvailableException()), succeeds("one"));

    for (int i = 0; i < 3; i++) {
      fallback.probeQuorum(() -> {
        probes.incrementAndGet();
        return slow;
      });
    }

    assertThat(probes).hasValue(1);
    slow.complete("here");
    assertThat(fallback.isDegraded()).isFalse();
  }

  @Test
  void oneNodeIsAQuorumWithOneReplica() {
    ConsistencyFallback single = new ConsistencyFallback(1);

    QuorumResult<String> result =
        single
            .execute(quorum -> quorum ? fails(new DriverTimeoutException("2 s")) : succeeds("one"))
            .toCompletableFuture()
            .join();

    assertThat(result).isEqualTo(new QuorumResult<>("one", true));
    assertThat(single.isDegraded()).isFalse();
  }

  @Test
  void doesNotRetryAnInvalidRequest() {
    assertThatThrownBy(() -> ask(fails(new IllegalStateException("bad")), succeeds("one")))
        .hasRootCauseMessage("bad");
    assertThat(asked).containsExactly(true);
  }

  @Test
  void failsWhenNoNodeAnswers() {
    CompletableFuture<String> unavailable = fails(new NoNodeAvailableException());

    assertThatThrownBy(() -> ask(unavailable, unavailable))
        .satisfies(e ->
            assertThat(CassandraFailures.toTrainyardException(e).code())
                .isEqualTo(ErrorCode.CASSANDRA_UNAVAILABLE));
  }
}
