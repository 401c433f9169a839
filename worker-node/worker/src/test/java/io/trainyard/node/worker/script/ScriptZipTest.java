package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.TrainyardException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptZipTest {
  @TempDir Path root;

  @Test
  void noNameLeadsOutOfTheFolder() throws IOException {
    List<String> parts = List.of("..", ".", "/", "\\", "a", "b", " ", "C:");
    Random random = new Random(1);
    int refused = 0;
    Path folder = root.resolve("1/2/3/4/5/script");
    for (int i = 0; i < 300; i++) {
      // Relative, so that even a failure of this test stays in its own folder.
      String name =
          "a/" + random.ints(6, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
      try {
        ScriptZip.unpack(zip(name, 1), folder, 10, () -> {});
      } catch (IOException | TrainyardException e) {
        refused++;
      }
    }
    try (Stream<Path> all = Files.walk(root)) {
      assertThat(all.filter(Files::isRegularFile))
          .isNotEmpty()
          .allMatch(file -> file.startsWith(folder));
    }
    assertThat(refused).isPositive();
  }

  @Test
  void anAbsolutePathIsRefused() {
    Path outside = root.resolve("outside");

    assertThatThrownBy(() ->
            ScriptZip.unpack(zip(outside.toString(), 1), root.resolve("script"), 10, () -> {}))
        .hasMessageContaining("leads out");
    assertThat(outside).doesNotExist();
  }

  @Test
  void anArchiveThatUnpacksToTooMuchIsRefusedAtTheLimit() {
    assertThatThrownBy(() -> ScriptZip.unpack(zip("zeros", 5_000_000), root, 1_000_000, () -> {}))
        .hasMessageContaining("more than 1 MB");
    assertThat(root.resolve("zeros").toFile().length()).isLessThan(1_100_000);
  }

  @Test
  void aNameKeepsItsDecomposedLetters() throws IOException {
    ScriptZip.unpack(zip("u\u0308.png", 1), root, 10, () -> {});

    assertThat(root.resolve("u\u0308.png")).exists();
  }

  private static InputStream zip(String name, int bytes) throws IOException {
    ByteArrayOutputStream zip = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(zip)) {
      out.putNextEntry(new ZipEntry(name));
      out.write(new byte[bytes]);
    }
    return new ByteArrayInputStream(zip.toByteArray());
  }
}
