package io.trainyard.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.cluster.LoadHistory.Sample;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HistoryCommandTest {
  private static final Instant THEN = CommandTestCluster.NOW;

  private final CommandTestCluster cluster = new CommandTestCluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void asksForTheEventsOfTheGivenHours() {
    cluster.on(
        "/api/v1/cluster/events",
        exchange ->
            CommandTestCluster.json(
                exchange,
                200,
                new EventList(
                    List.of(
                        new ClusterEvent(
                            "NEWER",
                            "redis",
                            THEN,
                            null,
                            exchange.getRequestURI().getQuery(),
                            null)))));

    assertThat(cluster.run("history", "--hours", "720")).isZero();
    assertThat(cluster.out()).contains("Alert: hours=720");
  }

  @Test
  void showsAGapBetweenTheSamples() {
    Instant later = THEN.plusSeconds(600);
    cluster.on(
        "/api/v1/cluster/load",
        new LoadHistory(
            List.of(
                new Sample(THEN, 0.5, null, null, null, 3.0, null),
                new Sample(later, 0.25, null, null, null, null, null)),
            new LoadHistory.Period(
                THEN, later, List.of(new LoadHistory.Gap(THEN, later)), List.of())));

    assertThat(cluster.run("history", "--service", "master-1")).isZero();
    assertThat(cluster.out()).containsSubsequence("50", "3.0 ms", "(not running)", "25");
  }
}
