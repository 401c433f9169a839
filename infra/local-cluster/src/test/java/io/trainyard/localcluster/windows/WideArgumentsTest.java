package io.trainyard.localcluster.windows;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WideArgumentsTest {
  @Test
  void theTypedArgumentsReplaceThoseOfTheLauncher() {
    List<String> line =
        List.of("java", "-cp", "lib\\*", "a.Main", "predict", "данные.csv", "a.Main");
    String[] given = {"predict", "others.csv", "a.Main"};

    assertThat(WideArguments.after("a.Main", line, given))
        .containsExactly("predict", "данные.csv", "a.Main");
    assertThat(WideArguments.after("b.Main", line, given)).isSameAs(given);
  }

  @Test
  void aQuotedFolderMayEndWithABackslash(@TempDir Path folder) {
    String line = "java -cp \"lib\\*\" Main train \"" + folder + "%s\" --name \"a \\\"b\\\" c\"";

    assertThat(WideArguments.closeFolders(line.formatted("\\"))).isEqualTo(line.formatted("\\\\"));
    for (String end : List.of("", "\\\\", "-missing\\")) {
      assertThat(WideArguments.closeFolders(line.formatted(end))).isEqualTo(line.formatted(end));
    }
  }
}
