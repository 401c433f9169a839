package io.trainyard.contract.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterType;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {
  private static final HyperparameterType<String> TYPE = HyperparameterCatalog.TIME.type();

  @ParameterizedTest
  @CsvSource({
    "30m, 30m",
    "90 min, 1h30m",
    "1.5h, 1h30m",
    "1h 30m, 1h30m",
    "2 Hours, 2h",
    "300s, 5m",
    "1 minute 5 seconds, 1m5s",
    "168h, 168h",
    "Best, best",
    "standard, standard"
  })
  void readsTimesAsPeopleTypeThem(String typed, String stored) {
    assertThat(TYPE.fromText(typed)).contains(stored);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "30",
        "0m",
        "-5m",
        "169h",
        "1h30",
        "30m1h",
        "500ms",
        "1:30",
        "m",
        "1e3s",
        "99999999999h",
        "fast"
      })
  void refusesWhatIsAmbiguousOrOutOfRange(String typed) {
    assertThat(TYPE.fromText(typed)).isEmpty();
  }

  @Test
  void aNumberInJsonMeansSeconds() {
    assertThat(TYPE.fromJson(1800)).contains("30m");
    assertThat(TYPE.fromJson(90.0)).contains("1m30s");
    assertThat(TYPE.fromJson(Double.NaN)).isEmpty();
    assertThat(TYPE.fromJson(true)).isEmpty();
  }

  @Test
  void everyTimeKeepsItsSeconds() {
    Random random = new Random(5);
    for (int i = 0; i < 2000; i++) {
      int seconds = 1 + random.nextInt((int) TimeText.MAX_SECONDS >> random.nextInt(16));
      assertThat(TimeText.seconds(TYPE.fromJson(seconds).orElseThrow())).isEqualTo(seconds);
    }
  }

  @Test
  void anyTextIsRefusedOrGetsAStableSpelling() {
    Random random = new Random(6);
    String letters = "0123456789hms. ";
    int accepted = 0;
    for (int i = 0; i < 5000; i++) {
      StringBuilder typed = new StringBuilder();
      random
          .ints(random.nextInt(6), 0, letters.length())
          .forEach(at -> typed.append(letters.charAt(at)));
      Optional<String> stored = TYPE.fromText(typed.toString());
      assertThat(stored.flatMap(TYPE::fromText)).isEqualTo(stored);
      accepted += stored.isPresent() ? 1 : 0;
    }
    assertThat(accepted).isGreaterThan(100);
  }
}
