package io.trainyard.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileChoosersTest {
  @Test
  void titlesDoNotEndWithTheDotsOfTheButton() {
    assertThat(FileChoosers.file("Folder…").getTitle()).isEqualTo("Folder");
    assertThat(FileChoosers.file("Export").getTitle()).isEqualTo("Export");
  }

  @Test
  void aDialogStartsWhereTheLastOneEndedWhileThatFolderExists(@TempDir Path folder) {
    FileChoosers.remembered(folder.resolve("flats.csv").toFile());
    assertThat(FileChoosers.file("").getInitialDirectory()).isEqualTo(folder.toFile());

    FileChoosers.remembered(folder.resolve("gone/flats.csv").toFile());
    File home = new File(System.getProperty("user.home"));
    assertThat(FileChoosers.file("").getInitialDirectory()).isEqualTo(home);

    FileChoosers.lastFolder().set("");
    assertThat(FileChoosers.file("").getInitialDirectory()).isEqualTo(home);
  }
}
