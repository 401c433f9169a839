package io.trainyard.contract.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.TrainyardException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandTemplateTest {
  private static CommandTemplate template(String words) {
    return new CommandTemplate(List.of(words.split("\\|")));
  }

  @Test
  void aValueStaysInItsWordAndIsNotReadAgain() {
    List<String> parts = List.of("a b", "$(x)", "{other}", "{v}", "$1", "\\", "'", "\"", ";", "{");
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      String value =
          random.ints(3, 0, parts.size()).mapToObj(parts::get).reduce("", String::concat);

      assertThat(template("python|{v}|--v={v}|{\"a\": {x}}").fill(Map.of("v", value, "other", 1L)))
          .containsExactly("python", value, "--v=" + value, "{\"a\": {x}}");
    }
  }

  @Test
  void numbersHaveNoExponentAndNoNeedlessDecimals() {
    assertThat(template("p|{a}|{b}|{c}").fill(Map.of("a", 1e-4, "b", 300.0, "c", 7L)))
        .containsExactly("p", "0.0001", "300", "7");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{v}|train.py",
        "bash|-c|python train.py --lr {v}",
        "/bin/sh|-ec|echo {v}",
        "bash|-o|pipefail|-c|--|echo {v} > a.py",
        "uv|run|python3|-cprint({v})",
        "cmd.exe|/c|python|train.py|{v}",
        "train.BAT|{v}"
      })
  void refusesAValueThatWouldBeCode(String words) {
    assertThatThrownBy(() -> template(words).check(Map.of("v", "1")))
        .hasMessageContaining("as code");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "python|train.py|-c|{v}",
        "python|-m|train|-c|{v}",
        "python|train.py|--token|abc|--mode|cmd|{v}",
        "bash|-c|python train.py --lr \"$1\"|_|{v}"
      })
  void acceptsAValueThatIsAnArgument(String words) {
    template(words).check(Map.of("v", "7"));

    assertThat(template(words).fill(Map.of("v", "7"))).endsWith("7");
  }

  @Test
  void refusesUnusedValuesAndSecrets() {
    assertThatThrownBy(() -> template("p|{lr}").check(Map.of("rate", "1")))
        .hasMessageContaining("Write {rate} where");
    assertThatThrownBy(() -> template("p|--token|{v}").check(Map.of("v", "abc")))
        .hasMessageContaining("secret");
    assertThatThrownBy(() -> template("p|{password}").check(Map.of("password", "abc")))
        .hasMessageContaining("secret");
    assertThatThrownBy(() -> template("p|{v}").check(Map.of("v", "https://me:abc@host")))
        .hasMessageContaining("secret");
  }

  @Test
  void readsRangesAndOptions() {
    assertThat(SearchRange.parse("v", "16..256")).isEqualTo(new SearchRange.WholeRange(16, 256));
    assertThat(SearchRange.parse("v", "1e-4 .. 1")).isEqualTo(SearchRange.DecimalRange.of(1e-4, 1));
    assertThat(SearchRange.parse("v", "../a, 007"))
        .isEqualTo(new SearchRange.Options(List.of("../a", "007")));
    assertThatThrownBy(() -> SearchRange.parse("v", "0..1")).hasMessageContaining("0.0..1.0");
  }

  @Test
  void anyTextGivesValuesOrARefusal() {
    Random random = new Random(2);
    List<String> parts =
        List.of("..", "..", ".", ",", "-", "0", "1", "9".repeat(15), "e", "e99", " ");
    for (int i = 0; i < 20_000; i++) {
      String text =
          random.ints(1 + i % 6, 0, parts.size()).mapToObj(parts::get).reduce("", String::concat);
      try {
        assertThat(CommandTemplate.text(SearchRange.parse("v", text).at(random.nextDouble())))
            .as(text)
            .isNotBlank();
      } catch (TrainyardException e) {
        assertThat(e.problem().field()).as(text).isEqualTo("v");
      }
    }
  }
}
