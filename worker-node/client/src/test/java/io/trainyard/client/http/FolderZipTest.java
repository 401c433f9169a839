package io.trainyard.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.TrainyardException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import okio.Buffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderZipTest {
  @TempDir Path folder;

  @Test
  void packsAllFilesExceptHiddenOnes() throws IOException {
    byte[] large = new byte[300_000];
    new Random(1).nextBytes(large);
    write("b/2.png", large);
    write("a/1.png", new byte[] {7});
    write("a/empty.png", new byte[0]);
    write(".git/x", new byte[1]);
    write("a/.DS_Store", new byte[1]);
    write("a/Thumbs.db", new byte[1]);
    write("a/@eaDir/1.png/SYNOPHOTO_THUMB_M.jpg", new byte[1]);

    Map<String, byte[]> entries = unpacked(packed());

    assertThat(entries.keySet()).containsExactly("a/1.png", "a/empty.png", "b/2.png");
    assertThat(entries.get("b/2.png")).isEqualTo(large);
    assertThat(entries.get("a/1.png")).containsExactly(7);
  }

  @Test
  void givesTheSameBytesForTheSameFiles() throws IOException {
    write("a/1.png", new byte[] {7});
    write("b/1.png", new byte[] {8});
    byte[] first = packed();
    Files.setLastModifiedTime(
        folder.resolve("a/1.png"), FileTime.from(Instant.parse("2001-01-01T00:00:00Z")));

    assertThat(packed()).isEqualTo(first);
  }

  @Test
  void followsLinksWithinTheFolder() throws IOException {
    write("all/red/1.png", new byte[] {7});
    Files.createSymbolicLink(folder.resolve("crimson"), folder.resolve("all/red"));
    Files.createSymbolicLink(folder.resolve("all/loop"), folder);
    Files.createSymbolicLink(folder.resolve("broken"), folder.resolve("missing"));

    assertThat(unpacked(packed()).keySet()).containsExactly("all/red/1.png", "crimson/1.png");
  }

  @Test
  void namesLinksToFoldersElsewhere(@TempDir Path elsewhere) throws IOException {
    write("red/1.png", new byte[] {7});
    Files.createSymbolicLink(folder.resolve("green"), elsewhere);

    assertThatThrownBy(this::packed)
        .isInstanceOf(TrainyardException.class)
        .hasMessageStartingWith("\"green\" is a link to a folder outside");
  }

  private void write(String path, byte[] bytes) throws IOException {
    Path file = folder.resolve(path);
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }

  private byte[] packed() throws IOException {
    Buffer zip = new Buffer();
    new FolderZip(folder).writeTo(zip);
    return zip.readByteArray();
  }

  private static Map<String, byte[]> unpacked(byte[] zip) throws IOException {
    Map<String, byte[]> entries = new LinkedHashMap<>();
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        entries.put(entry.getName(), in.readAllBytes());
      }
    }
    return entries;
  }
}
