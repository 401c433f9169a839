package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptCacheTest {
  @TempDir Path root;
  private final List<String> filled = new ArrayList<>();

  @Test
  void beyondTheLimitTheEntryGoesThatWasUnusedForLongest() throws Exception {
    use("a", 1);
    use("b", 2);
    use("a", 3);
    use("c", 4);

    assertThat(filled).containsExactly("a", "b", "c");
    assertThat(entry("a", "")).exists();
    assertThat(entry("b", "")).doesNotExist();
  }

  @Test
  void anEntryInUseStays() throws Exception {
    try (ScriptCache running = new ScriptCache(root, 25, "alice")) {
      Path large =
          running.get("large", entry -> Files.write(entry.resolve("file"), new byte[30]), () -> {});
      use("a", 1);

      assertThat(large.resolve("file")).exists();
    }
  }

  @Test
  void anUnfinishedEntryIsMadeAgain() throws Exception {
    try (ScriptCache cache = new ScriptCache(root, 25, "alice")) {
      assertThatThrownBy(
              () -> cache.get("a", entry -> Files.copy(root.resolve("missing"), entry), () -> {}))
          .isInstanceOf(IOException.class);
    }
    use("a", 1);

    assertThat(filled).containsExactly("a");
  }

  @Test
  void downloadsCountForTheLimit() throws Exception {
    for (int script = 0; script < 2; script++) {
      try (ScriptCache cache = new ScriptCache(root, 25, "alice")) {
        Files.write(cache.downloads(() -> {}).resolve("model"), new byte[20]);
      }
    }
    use("b", 2);

    assertThat(entry("downloads", "")).doesNotExist();
  }

  private Path entry(String key, String suffix) {
    return root.resolve(key + "-" + ScriptCache.shortHash("alice") + suffix);
  }

  private void use(String key, int second) throws Exception {
    try (ScriptCache cache = new ScriptCache(root, 25, "alice")) {
      cache.get(
          key,
          entry -> {
            filled.add(key);
            Files.write(entry.resolve("file"), new byte[10]);
          },
          () -> {});
    }
    Files.setLastModifiedTime(entry(key, ".size"), FileTime.fromMillis(1000L * second));
  }
}
