package io.trainyard.localcluster.windows;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CodePageTest {
  @ParameterizedTest
  @CsvSource({
    "Jürgen Müller, windows-1252, true",
    "Мария, windows-1252, false",
    "Мария, windows-1251, true",
    "Łukasz, windows-1252, false",
    "Мария, UTF-8, true"
  })
  void librariesLoadOnlyFromFoldersInTheCodePage(String user, String codePage, boolean serves) {
    assertThat(NativeFolder.serves("C:\\Users\\" + user, Charset.forName(codePage)))
        .isEqualTo(serves);
  }

  @Test
  void aLongPathLeavesNoRoomForTheNamesOfLibraries() {
    assertThat(NativeFolder.serves("C:\\" + "a".repeat(130), Charset.forName("UTF-8"))).isFalse();
  }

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
