package io.trainyard.data.heuristics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SharesTest {
  @Test
  void halfIsNotMost() {
    assertThat(Shares.isMost(5, 10)).isFalse();
    assertThat(Shares.isMost(6, 11)).isTrue();
    assertThat(Shares.isHalfOrMore(5, 10)).isTrue();
    assertThat(Shares.isHalfOrMore(5, 11)).isFalse();
  }

  @Test
  void aShareIsReachedAtItsBorder() {
    assertThat(Shares.isNearlyAll(9, 10)).isTrue();
    assertThat(Shares.isNearlyAll(17, 19)).isFalse();
    assertThat(Shares.isThirdOrMore(1, 3)).isTrue();
    assertThat(Shares.isThirdOrMore(33, 100)).isFalse();
  }
}
