package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnglishDetectionTest {
  private static boolean isEnglish(String texts) {
    EnglishDetection detection = new EnglishDetection();
    Stream.of(texts.split("/")).forEach(detection::add);
    return detection.isEnglish();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "play music/turn on the lights/set an alarm/what time is it",
        "The café was great, and so was the crème brûlée/Never again",
        "ok c u later/R u at home?/WINNER!! Claim your prize/lol"
      })
  void recognisesEnglish(String texts) {
    assertThat(isEnglish(texts)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Was will er in Berlin/Die Lieferung kam nicht an/Alles gut",
        "Het is een goed product of niet/Ik was tevreden",
        "Me gusta mucho/No funciona el producto",
        "To nie jest dobry produkt/Polecam",
        "barang bagus sekali/pengiriman cepat",
        "这个 iPhone 很好/质量不错",
        "It was good/The box was wet/I love it/Das ist sehr gut"
      })
  void otherAndMixedLanguagesAreNotEnglish(String texts) {
    assertThat(isEnglish(texts)).isFalse();
  }
}
