package io.trainyard.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.cli.Main;
import io.trainyard.cli.terminal.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class FilePatternsTest {
  private static final CommandLine COMMANDS = Main.commandLine(Console.ofThisProcess());

  @TempDir Path folder;

  @BeforeEach
  void writeFiles() throws IOException {
    for (String name :
        List.of(
            "my [photos]/12.JPG", "my [photos]/1.jpg", "my [photos]/2.jpg", "b/1.jpg", "a.csv")) {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.createFile(folder.resolve(name));
    }
  }

  @Test
  void expandsFilesAndLeavesTextsAlone() {
    assertThat(expand("predict", "last", in("my [photos]/1*.jpg"), "--text", in("*")))
        .containsExactly(
            "predict",
            "last",
            in("my [photos]/1.jpg"),
            in("my [photos]/12.JPG"),
            "--text",
            in("*"));
  }

  @Test
  void expandsFoldersAndTheFilesOfSubcommands() {
    assertThat(expand("dataset", "add", in("*/1.jp?")))
        .containsExactly("dataset", "add", in("b/1.jpg"), in("my [photos]/1.jpg"));
    assertThat(expand("train", in("*.csv"))).containsExactly("train", in("a.csv"));
    assertThat(expand("train", "mlp", in("*.csv"))).containsExactly("train", "mlp", in("a.csv"));
  }

  @Test
  void namesAPatternThatMatchesNothing() {
    assertThatThrownBy(() -> expand("predict", "last", "missing/*.png"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("missing/*.png");
  }

  @Test
  void leavesWrongUsageToTheCommand() {
    assertThat(expand("predict", "--no-such-option", "*"))
        .containsExactly("predict", "--no-such-option", "*");
  }

  private String in(String name) {
    return folder + "/" + name;
  }

  private static String[] expand(String... words) {
    return new FilePatterns(() -> COMMANDS, word -> word.matches(".*[*?].*")).expand(words);
  }
}
