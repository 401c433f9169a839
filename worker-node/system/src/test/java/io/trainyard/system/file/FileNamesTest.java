package io.trainyard.system.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileNamesTest {
  @ParameterizedTest
  @CsvSource({
    "con, con_", "NUL.tar, NUL_.tar", "com1, com1_", "lpt², lpt²_", "' aux ', aux_", "a:b, a-b",
    "../a\\b?*, a-b", "'ends. ', ends", "Мария 2, Мария-2", "console, console", "icon, icon",
        "?, model"
  })
  void makesANameThatWindowsTakes(String name, String file) {
    assertThat(FileNames.of(name)).isEqualTo(file);
  }

  @Test
  void shortensALongName() {
    assertThat(FileNames.of("я".repeat(300))).hasSize(60);
  }
}
