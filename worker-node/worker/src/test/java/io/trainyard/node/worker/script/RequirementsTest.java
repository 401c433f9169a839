package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequirementsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "trainyard",
        "Trainyard[torch]>=1 # ours",
        "trainyard @ file:///home/a/client",
        "trainyard==1 \\\n --hash=sha256:00",
        "-e git+https://example.org/t.git#egg=trainyard&subdirectory=x",
        "-e ../worker-node/client-python"
      })
  void theClientIsLeftOut(String line) {
    assertThat(parse("torch\n" + line + "\ntrainyard-tools"))
        .isEqualTo(new Requirements(List.of("torch", "trainyard-tools"), false));
  }

  @ParameterizedTest
  @CsvSource({
    "-e ., true",
    "-r more.txt, true",
    "wheels/a.whl, true",
    "a @ file:a, true",
    "torch==2.1, false",
    "-f https://example.org/wheels.html, false",
    "-r https://example.org/more.txt, false",
    "--constraint=https://example.org/c.txt, false",
    "-f file:///wheels, true",
    "--index-url https://example.org/simple, false"
  })
  void anEnvironmentDependsOnTheFolderIfALineNamesAFile(String line, boolean local) {
    assertThat(parse(line).local()).isEqualTo(local);
  }

  @Test
  void readsWhatPowerShellWrites() {
    assertThat(
            Requirements.parse("\uFEFFtorch\r\ntrainyard\r\n".getBytes(StandardCharsets.UTF_16LE))
                .lines())
        .containsExactly("torch");
  }

  @Test
  void anyBytesGiveLinesWithoutBreaks() {
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      byte[] file = new byte[random.nextInt(200)];
      random.nextBytes(file);
      assertThat(Requirements.parse(file).lines()).allMatch(line -> line.lines().count() == 1);
    }
  }

  private static Requirements parse(String text) {
    return Requirements.parse(text.getBytes(StandardCharsets.UTF_8));
  }
}
