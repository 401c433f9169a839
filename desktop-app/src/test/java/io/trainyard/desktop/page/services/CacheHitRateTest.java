package io.trainyard.desktop.page.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CacheHitRateTest {
  @Test
  void sumsTheCountersOfAllNodes() {
    String one =
        """
        # TYPE trainyard_cache_hits_total counter
        trainyard_cache_hits_total 30.0
        trainyard_cache_misses_total{part="data"} 1.0E1
        trainyard_cache_failures_total 7.0
        """;

    assertThat(CacheHitRate.rate(List.of(one, "trainyard_cache_hits_total 0.0\n", "")))
        .hasValue(0.75);
  }

  @Test
  void isEmptyWithoutRequests() {
    assertThat(CacheHitRate.rate(List.of("trainyard_cache_hits_total 0.0\n"))).isEmpty();
  }
}
