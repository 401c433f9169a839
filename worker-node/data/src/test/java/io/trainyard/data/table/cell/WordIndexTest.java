package io.trainyard.data.table.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WordIndexTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Café noir",
        "CAFÉ NOIR",
        "Cafe\u0301 noir",
        "café\u00A0noir",
        "Café  noir.",
        "Café\u200B noir"
      })
  void findsAWordInAnySpelling(String spelling) {
    assertThat(WordIndex.of(List.of("thé", "Café noir")).find(spelling)).isEqualTo(1);
  }

  /** Files from a Mac can have them as two characters. */
  @Test
  void namesHaveComposedAccents() {
    assertThat(WordIndex.name("Cafe\u0301\u00A0noir")).isEqualTo("Caf\u00E9 noir");
  }

  @Test
  void tellsSingleLettersApart() {
    WordIndex index = WordIndex.of(List.of("a", "A", "1"));

    assertThat(List.of(index.find("a"), index.find("A"), index.find("1.0"), index.find("b")))
        .containsExactly(0, 1, 2, -1);
    assertThat(WordIndex.of(List.of("M")).find("m")).isZero();
    assertThat(WordIndex.of(List.of("M")).findSpelling("m")).isEqualTo(-1);
  }

  @Test
  void tellsWordsApartWhoseLetterCaseIsDeliberate() {
    WordIndex vowels = WordIndex.of(List.of("hAd"));

    assertThat(vowels.findSpelling("had")).isEqualTo(-1);
    assertThat(vowels.findSpelling("hAd")).isZero();
    assertThat(WordIndex.of(List.of("had")).findSpelling("hAd")).isEqualTo(-1);
    assertThat(WordIndex.of(List.of("had")).findSpelling("Had")).isZero();
    assertThat(WordIndex.of(List.of("had")).findSpelling("HAD")).isZero();
  }
}
