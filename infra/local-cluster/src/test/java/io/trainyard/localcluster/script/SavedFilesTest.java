package io.trainyard.localcluster.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedFilesTest {
  @Test
  void aRefusedNameAndASecondNameOfASavedFileAreSkipped(@TempDir Path folder) throws IOException {
    Path saved = Files.createFile(folder.resolve("a.pt"));
    // As "A.pt" is on a disk that ignores case.
    Files.createLink(folder.resolve("same.pt"), saved);

    assertThat(SavedFiles.target(folder, "same.pt", List.of(saved))).isEmpty();
    assertThat(SavedFiles.target(folder, "a\0", List.of(saved))).isEmpty();
    assertThat(SavedFiles.target(folder, "b.pt", List.of(saved))).contains(folder.resolve("b.pt"));
  }
}
