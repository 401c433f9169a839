package io.trainyard.localcluster.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComputerNameTest {
  @ParameterizedTest
  @CsvSource({
    "Annas-MacBook.local, annas-macbook",
    "LAB_07, lab-07",
    "-x-, x",
    "'', computer",
    "Größe, gr-e"
  })
  void isMadeOfTheHostName(String host, String name) {
    assertThat(ComputerName.of(host)).isEqualTo(name);
  }

  @Test
  void isAlwaysValid() {
    Random random = new Random(7);
    for (int round = 0; round < 2_000; round++) {
      int[] letters = random.ints(random.nextInt(80), ' ', 400).toArray();
      String host = new String(letters, 0, letters.length);
      assertThat(ComputerName.isValid(ComputerName.of(host))).as(host).isTrue();
    }
  }

  @Test
  void prefersTheVariableOfTheShell() {
    assertThat(ComputerName.ofThisComputer(Map.of("HOSTNAME", "Lab1"))).isEqualTo("lab1");
  }
}
