package io.trainyard.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundledClientTest {
  @Test
  void concurrentCommandsShareOneCompleteFolder(@TempDir Path cache) throws Exception {
    Callable<Path> command = () -> BundledClient.cachedIn(cache).folder();
    Set<File> folders = new HashSet<>();
    try (var threads = Executors.newFixedThreadPool(4)) {
      for (var folder : threads.invokeAll(Collections.nCopies(4, command))) {
        assertThat(folder.get().resolve("trainyard/version.py")).isNotEmptyFile();
        folders.add(folder.get().toFile());
      }
    }

    assertThat(cache.toFile().listFiles()).hasSize(1).hasSameElementsAs(folders);
  }

  @Test
  void aLaterCommandKeepsPythonsBytecode(@TempDir Path cache) throws Exception {
    Files.createDirectory(BundledClient.cachedIn(cache).folder().resolve("__pycache__"));

    assertThat(BundledClient.cachedIn(cache).folder().resolve("__pycache__")).exists();
  }

  @Test
  void theHooksComeFirstAndAnEmptyPathAddsNoWorkingFolder() {
    BundledClient client = new BundledClient(Path.of("client"));
    String hooks = Path.of("client/trainyard/follow/startup").toString();

    assertThat(client.pythonPath("")).isEqualTo(hooks);
    assertThat(client.pythonPath("mine")).isEqualTo(hooks + File.pathSeparator + "mine");
  }
}
