package io.trainyard.contract.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptFileTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "/etc/x",
        "../x",
        "a/../../x",
        "a/",
        "a//b",
        "..\\x",
        "C:x",
        "a/.. /x",
        "a\nb"
      })
  void refusesANameThatIsNoRelativePath(String name) {
    assertThatThrownBy(() -> ScriptFile.checkName(name)).hasMessageContaining("relative path");
  }

  @Test
  void anAcceptedNameStaysInItsFolder() {
    Random random = new Random(1);
    Path folder = Path.of("results", "run");
    List<String> accepted =
        Stream.generate(() ->
                random
                    .ints(1 + random.nextInt(8), 0, 8)
                    .mapToObj(i -> "..//\\:ab".substring(i, i + 1))
                    .collect(Collectors.joining()))
            .limit(5_000)
            .filter(name -> catchThrowable(() -> ScriptFile.checkName(name)) == null)
            .toList();

    assertThat(accepted)
        .contains("a/b", ".a")
        .allMatch(name -> folder.resolve(name).normalize().startsWith(folder));
  }
}
