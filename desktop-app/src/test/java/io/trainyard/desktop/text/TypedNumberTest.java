package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedNumberTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "ENGLISH; 350,000; 350000",
        "ENGLISH; 2,5; 2.5",
        "ENGLISH; 1.250; 1.250",
        "GERMAN; 1.250; 1250",
        "GERMAN; 0.250; 0.250",
        "GERMAN; -1.250,5; -1250.5",
        "GERMAN; 1.250.5;",
        "ENGLISH; many;"
      })
  void readsGroupsAsTheWindowWritesThem(Language language, String typed, @Nullable String number) {
    assertThat(new Translations(language).formats().readNumber(typed))
        .isEqualTo(Optional.ofNullable(number));
  }

  @Test
  void readsEveryWholeNumberThatTheWindowShows() {
    Random random = new Random(1);
    for (Language language : Language.values()) {
      LocalFormats formats = new Translations(language).formats();
      for (int i = 0; i < 500; i++) {
        int number = random.nextInt() >> random.nextInt(32);
        assertThat(formats.readNumber(formats.integer(number))).contains(String.valueOf(number));
      }
    }
  }
}
