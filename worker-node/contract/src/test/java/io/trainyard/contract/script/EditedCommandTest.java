package io.trainyard.contract.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditedCommandTest {
  private static final ScriptSpec SPEC =
      new ScriptSpec(words("a.py --token one --password two --token three"), null, null, null, "p");

  private static List<String> words(String line) {
    return List.of(line.split(" "));
  }

  @Test
  void eachSecretReturnsToItsOption() {
    ScriptSpec edited = SPEC.edited(words("a.py --password *** --lr 1 --token *** --token ***"));

    assertThat(edited)
        .isEqualTo(SPEC.withCommand(words("a.py --password two --lr 1 --token one --token three")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.py --note ***", "***", "a.py --password *** --password ***"})
  void aMaskInAnotherPlaceIsRefused(String line) {
    assertThatThrownBy(() -> SPEC.edited(words(line))).hasMessageContaining("Type the value");
  }
}
