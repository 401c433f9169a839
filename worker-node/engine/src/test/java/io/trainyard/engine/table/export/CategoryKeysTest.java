package io.trainyard.engine.table.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import java.util.List;
import org.junit.jupiter.api.Test;

class CategoryKeysTest {
  @Test
  void spellingsThatLookTheSameHaveTheIndexOfTheirValue() {
    List<String> values = List.of("North", "Old Town", "M\u00FChle");
    CategoryKeys keys =
        CategoryKeys.of(new CategoryInput("shop", values, "North", List.of(), "", List.of(), null));

    assertThat(List.of("Old\u00A0Town", "Mu\u0308hle"))
        .map(cell -> keys.indices()[keys.keys().indexOf(cell)])
        .containsExactly(1L, 2L);
  }
}
