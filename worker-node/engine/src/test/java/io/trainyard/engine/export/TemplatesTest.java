package io.trainyard.engine.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.engine.export.label.RegressionExport;
import org.junit.jupiter.api.Test;

class TemplatesTest {
  private final Templates numbers = Templates.beside(RegressionExport.class, "numbers/");

  @Test
  void aValueIsNeitherEscapedNorReadAsATemplate() {
    String name = "<b> & \"<%labelName%>\" {{x}}";

    assertThat(numbers.with("labelName", name).fill("purpose.md")).contains(name);
  }

  @Test
  void aMissingValueFails() {
    assertThatThrownBy(() -> numbers.fill("purpose.md")).hasMessageContaining("labelName");
  }

  @Test
  void aMissingTemplateFails() {
    assertThatThrownBy(() -> numbers.fill("absent.md")).hasMessageContaining("absent.md");
  }
}
