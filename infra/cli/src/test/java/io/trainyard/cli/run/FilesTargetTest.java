package io.trainyard.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilesTargetTest {
  @Test
  void aRefusedNameAndASecondNameOfASavedFileAreSkipped(@TempDir Path folder) throws IOException {
    Path saved = Files.createFile(folder.resolve("a.pt"));
    // As "A.pt" is on a disk that ignores case.
    Files.createLink(folder.resolve("same.pt"), saved);

    assertThat(FilesCommand.target(folder, "same.pt", List.of(saved))).isEmpty();
    assertThat(FilesCommand.target(folder, "a\0", List.of(saved))).isEmpty();
    assertThat(FilesCommand.target(folder, "b.pt", List.of(saved)))
        .contains(folder.resolve("b.pt"));
  }
}
