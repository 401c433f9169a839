package io.trainyard.data.staging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClassNumberingTest {
  private final ClassNumbering classes = new ClassNumbering();

  @Test
  void namesThatLookTheSameAreOneClassWithTheFirstSpelling() {
    List.of("Old\u00A0Town", "Old Town", "Old  Town", "Old Town\u200B").forEach(classes::numberOf);

    assertThat(classes.sortedNames()).containsExactly("Old\u00A0Town");
  }

  @Test
  void namesThatAreComposedDifferentlyAreOneClass() {
    assertThat(classes.numberOf("cafe\u0301")).isEqualTo(classes.numberOf("caf\u00E9"));
    assertThat(classes.sortedNames()).containsExactly("caf\u00E9");
  }

  @Test
  void findsNamesThatDifferInLetterCaseOrAFinalPeriod() {
    List.of("cat", "Cat", "dog", "dog.", "a", "A", "cow").forEach(classes::numberOf);

    assertThat(classes.similarNames()).containsExactly("Cat / cat", "dog / dog.");
  }
}
