package io.trainyard.engine.train;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.engine.train.folds.FoldProgress;
import java.io.IOException;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplosionDetectorTest {
  @Test
  void findsALossThatStaysNearTheClip() {
    assertThat(alarm(2, i -> 11.5)).isEqualTo(30);
    assertThat(alarm(1_000, i -> 23)).isEqualTo(30);
  }

  @Test
  void findsANetworkThatGuessesAgainAfterItHasConverged() {
    assertThat(alarm(10, i -> i <= 500 ? 0.1 : 2.3)).isEqualTo(530);
  }

  @Test
  void aLaterJobOfAFoldFindsTheExplosionThatBeganInAnEarlierOne() {
    ExplosionDetector earlier = new ExplosionDetector(Math.log(10), 0, EpochProgress.NONE);
    IntStream.range(0, 50).forEach(i -> earlier.add(i < 40 ? 1.2 : 20));
    ExplosionDetector later = new ExplosionDetector(Math.log(10), 0, EpochProgress.NONE);

    later.restore(earlier.state());
    IntStream.range(0, 20).forEach(i -> later.add(2.3));

    assertThat(later.hasExploded(false)).isTrue();
  }

  @Test
  void readsWhatOlderCheckpointsKnow() throws IOException {
    byte[] stored = "{\"mean\":0.5,\"learned\":true,\"highBatches\":29}".getBytes(UTF_8);
    ExplosionDetector detector = new ExplosionDetector(Math.log(10), 0, EpochProgress.NONE);

    detector.restore(Json.read(stored, FoldProgress.RecentLosses.class));
    detector.add(2.3);

    assertThat(detector.hasExploded(false)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "2.39, 2.31, 430, 0.1, true",
    "2.39, 2.31, 80, 1, false",
    "2.39, 2.31, 430, 0.01, false",
    "2.39, 2.0, 430, 1, false",
    "2.31, 2.31, 430, 1, false",
    "2.0, 2.31, 430, 1, false"
  })
  void onlyGuessingAfterALongEpochThatWasWorseAtAHighRateIsNoRecovery(
      double mean, double validation, int iterations, double rate, boolean expected) {
    ExplosionDetector detector = new ExplosionDetector(Math.log(10), 0, EpochProgress.NONE);
    EpochProgress epoch = new EpochProgress(iterations, iterations, iterations * mean, 1);

    assertThat(detector.hasNotRecovered(epoch, validation, rate)).isEqualTo(expected);
  }

  @Test
  void toleratesShortSpikes() {
    assertThat(alarm(10, i -> i % 200 < 20 ? 18 : 0.2)).isZero();
  }

  @Test
  void toleratesBatchesWithAHeavilyWeightedItem() {
    assertThat(alarm(2, i -> i % 3 == 0 ? 400 : 0.05)).isZero();
  }

  @Test
  void toleratesANetworkThatImprovesSlowlyOnManyClasses() {
    assertThat(alarm(1_000, i -> 8 - i / 1_000.0)).isZero();
  }

  /** Returns the iteration after which the loss counts as exploded, or 0 if it never does. */
  private static int alarm(int classes, IntToDoubleFunction loss) {
    ExplosionDetector detector = new ExplosionDetector(Math.log(classes), 0, EpochProgress.NONE);
    for (int i = 1; i <= 2_000; i++) {
      detector.add(loss.applyAsDouble(i));
      if (detector.hasExploded(false)) {
        return i;
      }
    }
    return 0;
  }
}
