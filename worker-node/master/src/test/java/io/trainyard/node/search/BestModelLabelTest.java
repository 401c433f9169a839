package io.trainyard.node.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.ModelLabel;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BestModelLabelTest {

  @ParameterizedTest
  @CsvSource({
    "flowers,best-flowers",
    "Flowers 2,best-flowers-2",
    "Blütenblätter!,best-blutenblatter",
    "a/b  c,best-a-b-c",
    "花,",
    "--,",
    "mnist-search-2,",
    ",",
  })
  void followsFromTheNameOfTheSearch(String name, String label) {
    assertThat(BestModelLabel.of(name).orElse(null)).isEqualTo(label);
  }

  @Test
  void isValidForAnyName() {
    Random random = new Random(3);
    for (int i = 0; i < 5_000; i++) {
      StringBuilder name = new StringBuilder();
      random.ints(1 + random.nextInt(40), 32, 0x3000).forEach(name::appendCodePoint);
      BestModelLabel.of(name.toString()).ifPresent(ModelLabel::check);
    }
  }
}
