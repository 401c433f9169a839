package io.trainyard.localcluster.home;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NativeFolderTest {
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
}
