package io.trainyard.store.blob;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.store.NativeLibraries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class NativeLibrariesTest {
  @Test
  void unpacksTheLibraryOnceAndUsesIt(@TempDir Path folder) throws IOException {
    NativeLibraries.installZstdIn(folder.resolve("natives"));
    Path library = Path.of(System.getProperty("ZstdNativePath"));
    Object file = Files.getAttribute(library, "unix:ino");

    NativeLibraries.installZstdIn(folder.resolve("natives"));

    assertThat(Files.getAttribute(library, "unix:ino")).isEqualTo(file);
    assertThat(library.getParent()).isDirectoryContaining(library::equals);
    ByteBuffer raw = ByteBuffer.wrap(new byte[1_000]);
    assertThat(BlobCompression.ZSTD.decode(BlobCompression.ZSTD.encode(raw))).contains(raw);
  }

  @Test
  void ignoresAFolderThatCannotBeCreated(@TempDir Path folder) throws IOException {
    Path taken = Files.createFile(folder.resolve("a file"));

    NativeLibraries.installZstdIn(taken);

    assertThat(taken).isEmptyFile();
  }
}
