package io.trainyard.system.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PatientFilesTest {
  private final List<Long> pauses = new ArrayList<>();

  @Test
  void triesAgainWhileAnotherProgramHasTheFile() throws IOException {
    Iterator<IOException> refusals =
        List.<IOException>of(
                new FileSystemException("a", null, "it is being used by another process"),
                new AccessDeniedException("a"),
                new DirectoryNotEmptyException("a"))
            .iterator();

    String result =
        PatientFiles.repeat(
            () -> refusals.hasNext() ? fail(refusals.next()) : "moved", pauses::add);

    assertThat(result).isEqualTo("moved");
    assertThat(pauses).containsExactly(10L, 20L, 40L);
  }

  @Test
  void reportsTheRefusalAfterFiveSeconds() {
    IOException refusal = new AccessDeniedException("a");

    assertThatThrownBy(() -> PatientFiles.repeat(() -> fail(refusal), pauses::add))
        .isSameAs(refusal);
    assertThat(pauses.stream().mapToLong(Long::longValue).sum()).isBetween(5000L, 5500L);
  }

  @Test
  void reportsAMissingFileAtOnce() {
    IOException missing = new NoSuchFileException("a");

    assertThatThrownBy(() -> PatientFiles.repeat(() -> fail(missing), pauses::add))
        .isSameAs(missing);
    assertThat(pauses).isEmpty();
  }

  @Test
  void deletesATreeButNotWhatItsLinksPointTo(@TempDir Path folder) throws IOException {
    Path kept = Files.createFile(Files.createDirectory(folder.resolve("other")).resolve("kept"));
    Path inner = Files.createDirectories(folder.resolve("tree/inner"));
    Files.createFile(inner.resolve("file"));
    Files.createSymbolicLink(inner.resolve("link"), folder.resolve("other"));

    PatientFiles.deleteTree(folder.resolve("tree"));

    assertThat(folder.resolve("tree")).doesNotExist();
    assertThat(kept).exists();
  }

  private static String fail(IOException failure) throws IOException {
    throw failure;
  }
}
